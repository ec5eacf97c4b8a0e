package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.task.DockerVariables;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.service.model.HealthCheckDefinition.Protocol;
import io.moorage.service.model.Networking;
import io.moorage.service.model.ReadinessCheck;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import java.util.List;
import java.util.Optional;

/** Reads and writes the fields {@code health} and {@code ready}. */
final class Checks {
    private Checks() {}

    /** Reads the health check of a task that has the ports at the indices {@code own}. */
    static List<HealthCheckDefinition> readHealth(Values task, Networking networking, List<Integer> own) {
        return task.object("health").stream()
                .map(check -> {
                    var fixed = check.optionalText("port")
                            .filter(text -> text.matches("[1-9]\\d{0,4}"))
                            .map(Integer::valueOf)
                            .filter(port -> port <= AppLimits.PORT_MAX);
                    // In a container, a number can only mean the port that has it.
                    var numbered = fixed.flatMap(number -> own.stream()
                            .filter(index -> hasNumber(networking.ports().get(index), number))
                            .findFirst());
                    Optional<Integer> index = numbered;
                    var command = command(check);
                    if (check.flag("fromImage") && !task.has("image")) {
                        check.invalid("fromImage", "Needs an image.");
                    }
                    if (command.isPresent()) {
                        if (command.get().isBlank() || check.has("path") || check.has("port")) {
                            check.invalid(
                                    check.has("command") ? "command" : "fromImage",
                                    "Must not be empty, or be combined with 'path' or 'port'.");
                        }
                    } else if (fixed.isEmpty()) {
                        index = Optional.of(portIndex(check, networking, own));
                    }
                    return new HealthCheckDefinition(
                            protocol(check),
                            path(check),
                            index,
                            numbered.isPresent() ? Optional.empty() : fixed,
                            command.orElse(""),
                            check.seconds("startTimeout"),
                            check.seconds("every"),
                            check.seconds("timeout"),
                            check.integer("failures"),
                            check.seconds("delay"),
                            false,
                            "IPv4",
                            check.integer("failures"),
                            check.seconds("delay") == 0);
                })
                .toList();
    }

    static Optional<ReadinessCheck> readReady(Values task, Networking networking, List<Integer> own) {
        return task.object("ready").map(check -> {
            int index = portIndex(check, networking, own);
            var statuses =
                    check.texts("statuses").stream().map(Integer::valueOf).toList();
            if (statuses.isEmpty()) {
                check.invalid("statuses", "Must list one or more HTTP statuses.");
            }
            return new ReadinessCheck(
                    "ready",
                    check.flag("https") ? ReadinessCheck.Protocol.HTTPS : ReadinessCheck.Protocol.HTTP,
                    path(check),
                    own.isEmpty() ? "" : networking.ports().get(index).name().orElseThrow(),
                    check.seconds("every"),
                    check.seconds("timeout"),
                    statuses,
                    false,
                    check.integer("failures") > 0,
                    Optional.of(Math.max(1, check.integer("failures"))));
        });
    }

    static void write(ObjectNode json, AppDefinition task, PortWriter ports, List<Integer> own) {
        json.put("health", "none");
        if (task.healthChecks().size() > 1) {
            ports.lost().accept("'healthChecks': a task has one health check.");
        }
        task.healthChecks().stream()
                .findFirst()
                .ifPresent(check -> writeHealth(json.putObject("health"), check, ports, own));
        if (task.spec().image().isPresent()
                && json.get("health") instanceof ObjectNode health
                && health.path("command").asText().equals(DockerVariables.IMAGE_HEALTHCHECK)) {
            health.put("fromImage", true).remove("command");
        }
        task.lifecycle().rollout().readiness().ifPresent(check -> {
            var ready = json.putObject("ready")
                    .put("path", check.path().startsWith("/") ? check.path() : "/" + check.path())
                    .put("https", check.protocol() == ReadinessCheck.Protocol.HTTPS)
                    .put("every", Units.seconds(check.intervalSeconds()))
                    .put("timeout", Units.seconds(check.timeoutSeconds()))
                    .put(
                            "failures",
                            check.continuous() ? check.failuresMax().orElse(ReadinessCheck.FAILURES_TO_WITHDRAW) : 0);
            check.readyStatuses().forEach(ready.putArray("statuses")::add);
            if (!check.portName().equals(ports.name(own.getFirst()))) {
                ready.put("port", check.portName());
            }
            if (check.preserveLastResponse()) {
                ports.lost().accept("'readinessChecks.preserveLastResponse': responses are not kept.");
            }
        });
    }

    private static void writeHealth(ObjectNode json, HealthCheckDefinition check, PortWriter ports, List<Integer> own) {
        if (check.protocol() == Protocol.COMMAND) {
            json.put("command", check.command());
        } else {
            check.port().ifPresent(port -> json.put("port", port));
            check.portIndex()
                    .filter(index -> !index.equals(own.getFirst()))
                    .ifPresent(index -> json.put("port", ports.name(index)));
        }
        if (check.protocol().http()) {
            json.put("path", check.path()).put("https", check.protocol().tls());
        }
        json.put("every", Units.seconds(check.intervalSeconds()))
                .put("timeout", Units.seconds(check.timeoutSeconds()))
                .put("failures", check.failuresMax())
                .put("startTimeout", Units.seconds(check.gracePeriodSeconds()))
                .put("delay", Units.seconds(check.firstDelaySeconds()));
        if (check.ipv6() || (check.ignoreHttp1xx() && check.protocol().countedByScheduler())) {
            ports.lost().accept("'healthChecks': ipProtocol and ignoreHttp1xx need the older syntax.");
        }
    }

    private static boolean hasNumber(Networking.Port port, int number) {
        return port.containerPort() == number || port.exposure().number() == number;
    }

    private static int portIndex(Values check, Networking networking, List<Integer> own) {
        var found = own.stream()
                .filter(index -> !check.has("port")
                        || networking.ports().get(index).name().equals(check.optionalText("port")))
                .findFirst();
        if (found.isEmpty()) {
            check.invalid(
                    check.has("port") ? "port" : "",
                    own.isEmpty() ? "Needs a port to check. Add 'port'." : "Must be the name of an entry in 'ports'.");
        }
        return found.orElse(own.isEmpty() ? 0 : own.getFirst());
    }

    private static Optional<String> command(Values check) {
        return check.optionalText("command")
                .or(() -> Optional.of(DockerVariables.IMAGE_HEALTHCHECK).filter(any -> check.flag("fromImage")));
    }

    private static Protocol protocol(Values check) {
        if (command(check).isPresent()) {
            return Protocol.COMMAND;
        }
        if (check.flag("https")) {
            return Protocol.MESOS_HTTPS;
        }
        return check.has("path") ? Protocol.MESOS_HTTP : Protocol.MESOS_TCP;
    }

    private static String path(Values check) {
        var path = check.optionalText("path").orElse("/");
        if (!path.matches("/[^\\s\\p{Cntrl}]*")) {
            check.invalid(
                    "",
                    "Must be a path that starts with '/' and has no spaces, such as /healthz. Other checks are {command: ...}, {} and 'none'.");
        }
        return path;
    }
}
