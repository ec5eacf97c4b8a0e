package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs {@code moor setup} on hosts without systemd, and the services that it defines. */
final class SupervisedServices {
    /** Does what {@code Restart=on-failure} does in the systemd units. */
    private static final String SUPERVISOR =
            "bash -c 'until eval \"$SERVICE\"; do code=$?; echo \"Service exited: $code\"; [ $code != 2 ] || exit; sleep 5; done'";

    private final Map<String, List<MoorProcess>> services = new LinkedHashMap<>();
    private final String wrapper;

    SupervisedServices() {
        this("");
    }

    /** Starts each service through a command such as {@code unshare}. */
    SupervisedServices(String wrapper) {
        this.wrapper = wrapper;
    }

    /** Starts the services, and returns what the command printed. */
    JsonNode setUp(TestHost host, String command) throws IOException {
        var result = Json.read(host.output(command + " --root root --output json"));
        var started = new ArrayList<MoorProcess>();
        services.put(host.name(), started);
        for (var service : result.required("services")) {
            var log = started.isEmpty() ? "moor" : "moor" + started.size();
            started.add(
                    host.with("SERVICE", service.required("command").asText()).start(log, wrapper + " " + SUPERVISOR));
        }
        return result;
    }

    /** Kills a host's services, and keeps them from restarting. An agent's tasks continue. */
    void kill(TestHost host) {
        services.get(host.name()).forEach(SupervisedServices::kill);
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
        for (var service : services.get(host.name())) {
            service.startAgain();
        }
    }

    /** Returns the output of each host's services. */
    Map<String, String> logs() {
        var logs = new LinkedHashMap<String, String>();
        services.forEach((name, started) ->
                logs.put(name, started.stream().map(MoorProcess::output).collect(Collectors.joining())));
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
        services.values().stream().flatMap(List::stream).forEach(SupervisedServices::kill);
    }
}
