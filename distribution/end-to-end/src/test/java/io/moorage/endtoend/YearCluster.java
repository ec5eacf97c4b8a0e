package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A cluster from one {@code moor setup} on each host of a {@link YearSite}, with short lifetimes. */
final class YearCluster {
    static final int BACKUPS_KEPT = 3;
    static final int TASK_LOG_MB = 4;

    /** Does what {@code Restart=on-failure} does in the systemd units. */
    private static final String SUPERVISOR =
            "bash -c 'until eval \"$SERVICE\"; do code=$?; echo \"Service exited: $code\"; [ $code != 2 ] || exit; sleep 5; done'";

    private final YearSite site;
    private final Map<String, MoorProcess> services = new LinkedHashMap<>();
    private JsonNode printed;

    YearCluster(YearSite site) {
        this.site = site;
    }

    void start() throws IOException {
        setUpFirstMaster("""
        --store %s --alert-webhook %s --acme-directory %s --set master.acme-ca=%s \
        --set master.certificate-ttl=1m --set master.renewed-token-ttl=40s --set master.alert-after=3s \
        --set master.backup-interval=20s --set master.backup-keep=%d --set master.agent-ping-timeout=6\
        """.formatted(
                        site.store(),
                        YearSite.WEBHOOK,
                        site.pebble().directoryUrl(),
                        site.pebble().authority(),
                        BACKUPS_KEPT));
        Files.writeString(
                site.directory.resolve("recovery.key"),
                printed.required("recoveryKey").asText());
        for (var agent : site.agents) {
            join(
                    agent,
                    "agent",
                    "--set agent.hostname=%s --set agent.http=%s:5051 --set agent.task-log-max=%dMB"
                            .formatted(agent.name(), agent.address(), TASK_LOG_MB));
        }
        for (var ingress : site.ingresses) {
            join(ingress, "ingress", "");
        }
        addMasters();
        signIn();
        operator().await("moor agents", "node1", "node2");
    }

    void setUpFirstMaster(String flags) throws IOException {
        printed = setUp(operator(), "moor setup master " + flags);
        operator().output("cp .moor/authorities/* ../authority.pem");
        awaitReady(operator());
    }

    void addMasters() throws IOException {
        for (var master : site.masters.subList(1, 3)) {
            join(master, "master", "");
        }
        site.masters.forEach(this::awaitReady);
    }

    private void join(TestHost host, String service, String flags) throws IOException {
        setUp(host, printed.requiredAt("/join/" + service).asText() + " " + flags);
    }

    private JsonNode setUp(TestHost host, String command) throws IOException {
        var result = Json.read(host.output(command + " --root root --output json"));
        services.put(
                host.name(),
                host.with("SERVICE", result.requiredAt("/services/0/command").asText())
                        .start("moor", SUPERVISOR));
        return result;
    }

    /** Gives the operator and the team new tokens. People's tokens do not renew themselves. */
    void signIn() {
        operator().output("moor token create admin --save");
        site.laptop.output(Json.read(operator().output("moor team add shop --host shop.test -o json"))
                .required("command")
                .asText());
    }

    TestHost operator() {
        return site.masters.getFirst();
    }

    TestHost leader() {
        var address = Json.read(operator().output("moor masters -o json"))
                .path("masters")
                .valueStream()
                .filter(master -> master.path("state").asText().equals("LEADS"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
        return site.masters.stream()
                .filter(master -> MultiHostCluster.endpoint(master).equals(address))
                .findFirst()
                .orElseThrow();
    }

    void awaitReady(TestHost master) {
        master.await(
                "curl -sS -i -m 10 --cacert ../authority.pem https://%s/moorage/v1/ready; tail -5 moor.log"
                        .formatted(MultiHostCluster.endpoint(master)),
                "200 OK");
    }

    /** Returns the numbers of the backups in the store, newest first. */
    List<Integer> backups() {
        return Json.read(operator().output("moor backup --list -o json"))
                .path("backups")
                .valueStream()
                .map(backup -> Integer.valueOf(backup.path("name").asText().split("-", -1)[0]))
                .toList();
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

    String log(TestHost host) {
        return services.get(host.name()).output();
    }

    /** Fails if a service has exited by itself, or asks an operator to act. */
    void assertCleanLogs() {
        services.forEach((name, service) -> assertThat(service.output()
                        .lines()
                        .filter(line -> line.contains(" ERROR ") || line.startsWith("Service exited")))
                .as("errors of " + name)
                .isEmpty());
    }

    void stop() {
        services.values().forEach(YearCluster::kill);
    }
}
