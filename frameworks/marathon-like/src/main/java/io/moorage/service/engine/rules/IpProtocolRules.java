package io.moorage.service.engine.rules;

import io.moorage.api.DockerOptions;
import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.service.model.HealthCheckDefinition.Protocol;
import io.moorage.service.model.Refusals;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.NetworkSpec;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rules for a health check's {@code ipProtocol}. A stored definition that breaks them still loads, and its check uses
 * IPv4.
 */
public final class IpProtocolRules {
    private IpProtocolRules() {}

    public static Optional<Refusal> check(AppDefinition app) {
        return IntStream.range(0, app.healthChecks().size())
                .boxed()
                .flatMap(index -> problem(app.healthChecks().get(index), app).stream()
                        .map(problem -> Refusals.invalidObject("/healthChecks(%d)".formatted(index), problem)))
                .findFirst();
    }

    public static Optional<String> problem(HealthCheckDefinition check, AppDefinition app) {
        if (check.ipProtocol().equalsIgnoreCase("IPv4")) {
            return Optional.empty();
        }
        if (!check.ipv6()) {
            return Optional.of("ipProtocol must be IPv4 or IPv6.");
        }
        var container = app.spec().container().orElse(ContainerSpec.PROCESS);
        if (container.type() != ContainerSpec.Type.DOCKER
                || check.protocol().countedByScheduler()
                || check.protocol() == Protocol.COMMAND) {
            return Optional.of("IPv6 needs container type DOCKER and protocol MESOS_HTTP, MESOS_HTTPS or MESOS_TCP.");
        }
        boolean hostNetwork = app.networking().mode() == NetworkSpec.Mode.HOST
                && DockerOptions.value(container.parameters(), "network")
                        .orElse("host")
                        .equals("host");
        return hostNetwork
                ? Optional.empty()
                : Optional.of("IPv6 checks need the host's network. On other networks, use a COMMAND check.");
    }
}
