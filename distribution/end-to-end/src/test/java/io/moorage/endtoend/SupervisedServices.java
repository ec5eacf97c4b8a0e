package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Runs {@code moor setup} on hosts without systemd, and the one service that it defines for each. */
final class SupervisedServices {
    /** Does what {@code Restart=on-failure} does in the systemd units. */
    private static final String SUPERVISOR =
            "bash -c 'until eval \"$SERVICE\"; do code=$?; echo \"Service exited: $code\"; [ $code != 2 ] || exit; sleep 5; done'";

    private final Map<String, MoorProcess> services = new LinkedHashMap<>();

    /** Starts the service, and returns what the command printed. */
    JsonNode setUp(TestHost host, String command) throws IOException {
        var result = Json.read(host.output(command + " --root root --output json"));
        services.put(
                host.name(),
                host.with("SERVICE", result.requiredAt("/services/0/command").asText())
                        .start("moor", SUPERVISOR));
        return result;
    }

    /** Kills a host's service, and keeps it from restarting. An agent's tasks continue. */
    void kill(TestHost host) {
        kill(services.get(host.name()));
    }

    private static void kill(MoorProcess supervisor) {
        if (supervisor.alive()) {
            var servers = ProcessHandle.of(supervisor.pid()).stream()
                    .flatMap(ProcessHandle::children)
                    .toList();
            supervisor.killHard();
            servers.forEach(ProcessHandle::destroyForcibly);
        }
    }

    void startAgain(TestHost host) throws IOException {
        services.get(host.name()).startAgain();
    }

    /** Returns the output of each host's service. */
    Map<String, String> logs() {
        var logs = new LinkedHashMap<String, String>();
        services.forEach((name, service) -> logs.put(name, service.output()));
        return logs;
    }

    /** Fails if a service has exited by itself, or asks an operator to act. */
    void assertCleanLogs() {
        logs().forEach((name, log) -> assertThat(
                        log.lines().filter(line -> line.contains(" ERROR ") || line.startsWith("Service exited")))
                .as("errors of " + name)
                .isEmpty());
    }

    void stop() {
        services.values().forEach(SupervisedServices::kill);
    }
}
