package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** A cluster from one {@code moor setup} on each host of a {@link YearSite}, with short lifetimes. */
final class YearCluster {
    static final int BACKUPS_KEPT = 3;
    static final int TASK_LOG_MB = 4;

    private final YearSite site;
    private final SupervisedServices services = new SupervisedServices();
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
        printed = services.setUp(operator(), "moor setup master --invite master,master,agent,ingress " + flags);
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
        int line = service.equals("master") ? site.masters.indexOf(host) - 1 : 0;
        services.setUp(host, printed.requiredAt("/join/" + service + "/" + line).asText() + " " + flags);
    }

    /** Gives the operator and the team new tokens. People's tokens do not renew themselves. */
    void signIn() {
        operator().output("moor token create admin --admin --save");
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

    SupervisedServices services() {
        return services;
    }
}
