package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Syntax;
import io.moorage.service.model.AppDefinition.UnreachableStrategy;
import io.moorage.service.model.Networking.Port;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.SpecWriter;
import java.util.List;
import java.util.Map;

/** Writes definitions in the canonical form, which is also the stored one. {@link AppReader} reads it back equal. */
public final class AppWriter {
    private AppWriter() {}

    public static ObjectNode write(AppDefinition app) {
        return app.pod().map(pod -> pod.write(app)).orElseGet(() -> writeApp(app));
    }

    private static ObjectNode writeApp(AppDefinition app) {
        var json = JsonText.object();
        json.put("id", app.id().value());
        if (!app.roles().accepted().isEmpty()) {
            texts(json.putArray("acceptedResourceRoles"), app.roles().accepted());
        }
        app.roles().given().ifPresent(role -> json.put("role", role.value()));
        var spec = app.spec();
        if (spec.command().shell()) {
            json.put("cmd", spec.command().line());
        }
        if (!spec.command().arguments().isEmpty()) {
            texts(json.putArray("args"), spec.command().arguments());
        }
        number(json, "backoffFactor", app.backoff().factor());
        number(json, "backoffSeconds", app.backoff().seconds());
        number(json, "maxLaunchDelaySeconds", app.backoff().maxDelaySeconds());
        spec.container().ifPresent(container -> SpecWriter.container(json, container));
        number(json, "cpus", spec.sizes().cpus());
        number(json, "mem", spec.sizes().mem());
        number(json, "disk", spec.sizes().disk());
        json.put("gpus", 0);
        texts(json.putArray("dependencies"), app.dependencies());
        SpecWriter.env(json, spec);
        SpecWriter.shared(json, spec, Dialect.MARATHON);
        json.put("executor", "");
        SpecWriter.userAndExecutor(json, spec);
        SpecWriter.fetch(json, spec);
        var checks = json.putArray("healthChecks");
        app.healthChecks().forEach(check -> writeHealthCheck(checks.addObject(), check));
        if (app.everyAgent()) {
            json.put(EveryAgent.FIELD, true);
        } else {
            json.put("instances", app.instances());
        }
        app.autoscale()
                .filter(autoscale -> autoscale.requests().isEmpty())
                .ifPresent(autoscale -> autoscale.write(json));
        textByName(json.putObject("labels"), ProxyLabelWriter.labels(app));
        SpecWriter.network(
                json, app.networking().mode() == NetworkSpec.Mode.BRIDGE ? NetworkSpec.BRIDGE : spec.network());
        app.options().write(json);
        writePorts(json, app.networking());
        writeLifecycle(json, app);
        return json;
    }

    /** Whole numbers without a fraction, as Marathon printed them. */
    static void number(ObjectNode json, String name, double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            json.put(name, (long) value);
        } else {
            json.put(name, value);
        }
    }

    private static void writePorts(ObjectNode json, Networking networking) {
        if (networking.mode() == NetworkSpec.Mode.HOST) {
            var definitions = json.putArray("portDefinitions");
            networking
                    .ports()
                    .forEach(port -> writePort(definitions.addObject().put("port", port.servicePort()), port));
        } else {
            var mappings = json.withObjectProperty("container").putArray("portMappings");
            networking.ports().forEach(port -> writeMapping(mappings.addObject(), port));
        }
        json.put("requirePorts", networking.requirePorts());
    }

    private static void writeMapping(ObjectNode json, Port port) {
        json.put("containerPort", port.containerPort());
        if (port.hostPort() != Networking.UNPUBLISHED) {
            json.put("hostPort", port.hostPort());
        }
        writePort(json, port);
        json.put("servicePort", port.servicePort());
    }

    private static void writePort(ObjectNode json, Port port) {
        textByName(json.putObject("labels"), port.labels());
        port.name().ifPresent(name -> json.put("name", name));
        json.put("protocol", port.protocol());
    }

    public static void writeHealthCheck(ObjectNode json, HealthCheckDefinition check) {
        json.put("protocol", check.protocol().name());
        if (check.protocol().http()) {
            json.put("path", check.path());
        }
        if (check.protocol() == HealthCheckDefinition.Protocol.COMMAND) {
            json.putObject("command").put("value", check.command());
        }
        check.portIndex().ifPresent(index -> json.put("portIndex", index));
        check.port().ifPresent(port -> json.put("port", port));
        json.put("gracePeriodSeconds", check.gracePeriodSeconds());
        json.put("intervalSeconds", check.intervalSeconds());
        json.put("timeoutSeconds", check.timeoutSeconds());
        json.put("maxConsecutiveFailures", check.maxConsecutiveFailures());
        json.put("delaySeconds", check.delaySeconds());
        json.put("ignoreHttp1xx", check.ignoreHttp1xx());
        json.put("ipProtocol", check.ipProtocol());
    }

    static void writeLifecycle(ObjectNode json, AppDefinition app) {
        var lifecycle = app.lifecycle();
        lifecycle.killGracePeriodSeconds().ifPresent(seconds -> json.put("taskKillGracePeriodSeconds", seconds));
        var upgrade = json.putObject("upgradeStrategy");
        number(upgrade, "minimumHealthCapacity", lifecycle.upgrade().minimumHealthCapacity());
        number(upgrade, "maximumOverCapacity", lifecycle.upgrade().maximumOverCapacity());
        if (Syntax.of(app.spec()) == Syntax.IMPORTED) {
            // Every native service has the extensions, and a client that fails on them could list no app.
            lifecycle.rollout().write(upgrade);
        }
        lifecycle.rollout().readiness().ifPresent(check -> check.write(json));
        json.put("killSelection", lifecycle.killSelection().name());
        switch (lifecycle.unreachable()) {
            case UnreachableStrategy.Disabled disabled -> json.put("unreachableStrategy", "disabled");
            case UnreachableStrategy.After after ->
                json.putObject("unreachableStrategy")
                        .put("inactiveAfterSeconds", after.inactiveSeconds())
                        .put("expungeAfterSeconds", after.expungeSeconds());
        }
    }

    private static void texts(ArrayNode json, List<String> texts) {
        texts.forEach(json::add);
    }

    private static void textByName(ObjectNode json, Map<String, String> texts) {
        texts.forEach(json::put);
    }
}
