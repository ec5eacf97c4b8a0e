package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Moves workloads from a second Moorage that plays the old cluster, and back. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
class CutoverTest {
    private static final int FIRST_PORT = 30_200;
    private static final long PERIOD_MILLIS = 9_000;

    /** The cluster's number, which follows from its range of ports. */
    private static final String CLUSTER = "$(( (PORT0 - %d) / 50 + 1 ))".formatted(FIRST_PORT);

    private static final String SERVER = """
            cd "$MESOS_SANDBOX" && mkdir cgi-bin && export VERSION=v%s && echo $VERSION > index.html
            echo '#!/bin/busybox sh
            body=$(/bin/busybox head -c $CONTENT_LENGTH)
            printf "Content-Type: text/plain\\\\r\\\\n\\\\r\\\\n"; echo $body$VERSION' > cgi-bin/echo
            chmod +x cgi-bin/echo
            exec /bin/busybox httpd -f -p 127.0.0.1:$PORT0
            """.formatted(CLUSTER);

    private static final InterruptingRelay RELAY = new InterruptingRelay();
    private static LocalCluster old;
    private static LocalCluster here;
    private static String source;
    private static String master;

    @TempDir
    Path shared;

    @BeforeAll
    static void start() throws IOException {
        old = cluster(FIRST_PORT);
        here = cluster(FIRST_PORT + 50);
        source = RELAY.to(old.url());
        master = RELAY.to(here.url());
    }

    private static LocalCluster cluster(int port) throws IOException {
        var cluster = new LocalCluster("marathon-like", "chronos-like")
                .startMasterAndAgent(
                        "--resources", "cpus:8;mem:2048;disk:4096;ports:[%d-%d]".formatted(port, port + 49));
        cluster.await("cron runs", () -> cluster.api().has("/v1/scheduler/jobs"));
        return cluster;
    }

    @AfterAll
    static void stop() throws IOException {
        RELAY.close();
        try (var first = old;
                var second = here) {
            for (var cluster : List.of(first, second)) {
                cluster.api().delete("/v2/groups/?force=true");
            }
        }
    }

    @Test
    void shouldFailNoRequestWhileAServiceMovesAndReturns() throws IOException {
        var app = app("/web", SERVER).put("instances", 2);
        app.putArray("healthChecks")
                .addObject()
                .put("protocol", "MESOS_HTTP")
                .put("delaySeconds", 0)
                .put("intervalSeconds", 1);
        deploy(app);
        apply();
        assertThat(instances(here, "/web")).isZero();

        try (var balancer = new SwitchedPort(
                shared, old.services().app("web").at("/tasks/0/ports/0").asInt())) {
            var load = new HttpLoad("web.test", List.of(balancer.port()));
            try (load) {
                here.await("the old cluster serves", () -> load.successes().containsKey("POST v1"));
                RELAY.interrupt(() -> move("cutover", "/web", "false")).failsWith("moor: ");
                move("cutover", "/web", "echo no route; exit 7").failsWith("no route", "exited with code 7");
                assertThat(instances(old, "/web")).isEqualTo(2);

                RELAY.stepByStep(() -> move("cutover", "/web", balancer.command()));
                assertThat(List.of(instances(old, "/web"), instances(here, "/web")))
                        .containsExactly(0, 2);
                assertThat(apply()).contains("present app /web");
                here.await("this cluster serves", () -> load.successes().containsKey("POST v2"));

                RELAY.stepByStep(() -> move("undo", "/web", balancer.command()));
                assertThat(List.of(instances(old, "/web"), instances(here, "/web")))
                        .containsExactly(2, 0);
                int before = load.successes().getOrDefault("GET v1", 0);
                here.await(
                        "the old cluster serves again", () -> load.successes().getOrDefault("GET v1", 0) > before);
            }
            System.out.println("Requests during the cutover and undo: " + load.successes());
            assertThat(load.failures()).isEmpty();
        }
    }

    @Test
    void shouldRunEachSlotOfAChainOnce() throws IOException {
        var log = shared.resolve("runs");
        var command = "echo $CHRONOS_JOB_NAME ${MOORAGE_ROOT_RUN_TIME:-$CHRONOS_JOB_RUN_TIME} $MESOS_SANDBOX >> " + log;
        var root = job("root", command)
                .put("schedule", "R/2020-01-01T00:00:00Z/PT9S")
                .put("epsilon", "PT8S");
        old.api().post("/v1/scheduler/iso8601", root.put("disabled", true).toString());
        for (var name : List.of("child", "off")) {
            var child = job(name, command).put("disabled", name.equals("off"));
            child.putArray("parents").add("root");
            old.api().post("/v1/scheduler/dependency", child.toString());
        }
        old.api().post("/v1/scheduler/iso8601", root.put("disabled", false).toString());
        awaitRound(log, old);
        assertThat(apply()).contains("created job root", "created job child", "created job off");

        moor("import", "cutover", "child").succeeds();
        awaitRound(log, here);
        assertThat(apply()).contains("present job root");
        moor("import", "undo", "root").succeeds();
        awaitRound(log, old);

        var slots = slots(log, "child");
        assertThat(slots.getLast() - slots.getFirst())
                .as("no slot of %s is lost", slots)
                .isEqualTo((slots.size() - 1) * PERIOD_MILLIS);

        RELAY.stepByStep(() -> moor("import", "cutover", "root"));
        awaitRound(log, here);
        RELAY.stepByStep(() -> moor("import", "undo", "child"));
        awaitRound(log, old);

        assertThat(slots(log, "root")).doesNotHaveDuplicates();
        assertThat(slots(log, "child")).isEqualTo(slots(log, "root"));
        assertThat(slots(log, "off")).isEmpty();
        assertThat(here.api().require("/v1/scheduler/jobs").findValuesAsText("disabled"))
                .containsOnly("true");
        old.api().post("/v1/scheduler/iso8601", root.put("disabled", true).toString());
    }

    @Test
    void shouldNeverRunASingleInstanceAppTwice() throws IOException {
        var log = shared.resolve("log");
        var app = app(
                "/one/leader",
                "trap 'sleep 2; echo stop >> %s; exit' TERM; echo start %s >> %s; while :; do sleep 1; done"
                        .formatted(log, CLUSTER, log));
        app.put("taskKillGracePeriodSeconds", 30).putObject("labels").put("MARATHON_SINGLE_INSTANCE_APP", "true");
        app.putObject("upgradeStrategy").put("minimumHealthCapacity", 0).put("maximumOverCapacity", 0);
        deploy(app.put("instances", 0));
        apply();
        deploy(app.put("instances", 1));

        RELAY.stepByStep(() -> move("cutover", "/one/leader", "true"));
        here.await("it has started", () -> Files.readString(log).contains("start 2"));
        move("undo", "/one/leader", "true").succeeds();

        here.await("it has started again", () -> Files.readAllLines(log).size() == 5);
        assertThat(Files.readAllLines(log)).containsExactly("start 1", "stop", "start 2", "stop", "start 1");
    }

    @Test
    void shouldMoveAGroupInTheOrderOfItsDependencies() throws IOException {
        old.api().post("/v2/pods", """
                {"id": "/shop/z", "scaling": {"kind": "fixed", "instances": 1}, "containers": [{"name": "main",
                 "exec": {"command": {"shell": "sleep 600"}}, "resources": {"cpus": 0.1, "mem": 32},
                 "endpoints": [{"name": "http", "hostPort": 0}]}]}""");
        var app = app("/shop/a", "sleep 600");
        app.putArray("dependencies").add("/shop/z");
        app.putObject("autoscale").put("maxInstances", 2).put("memPercent", 90);
        deploy(app);
        apply();
        var log = shared.resolve("log");
        var command = "set -u; echo $MOOR_IMPORT_DIRECTION $MOOR_IMPORT_ID ${MOOR_IMPORT_ENDPOINTS_0:+ports} >> " + log;

        move("cutover", "shop", command).succeeds();
        assertThat(old.api().require("/v2/pods/shop/z::status").path("instances"))
                .isEmpty();
        move("undo", "shop", command).succeeds();

        assertThat(Files.readAllLines(log))
                .containsExactly(
                        "cutover /shop/z ports", "cutover /shop/a ports", "undo /shop/a ports", "undo /shop/z ports");
    }

    @Test
    void shouldLeaveTheOldServiceRunningIfItChangedOrIsUnhealthyHere() {
        var app = app("/sick", "sleep 600");
        deploy(app);
        apply();
        app.putArray("healthChecks")
                .addObject()
                .put("protocol", "COMMAND")
                .put("delaySeconds", 0)
                .put("intervalSeconds", 1)
                .putObject("command")
                .put("value", "[ %s = 1 ]".formatted(CLUSTER));
        deploy(app);

        move("cutover", "/sick", "true").failsWith("changed after the import");
        assertThat(apply()).contains("updated app /sick");
        moor("import", "cutover", "/sick", "--switch", "touch " + shared.resolve("switched"), "--timeout", "3")
                .failsWith("0 of 1 instances are healthy", "It still runs in " + source, "moor import undo /sick");

        assertThat(shared).isEmptyDirectory();
        move("undo", "/sick", "true").succeeds();
        assertThat(List.of(instances(old, "/sick"), instances(here, "/sick"))).containsExactly(1, 0);
    }

    private static ObjectNode app(String id, String command) {
        var app =
                Json.object().put("id", id).put("cmd", command).put("cpus", 0.1).put("mem", 64);
        app.putArray("portDefinitions").addObject().put("port", 0);
        return app;
    }

    private static ObjectNode job(String name, String command) {
        return Json.object().put("name", name).put("command", command).put("retries", 0);
    }

    private static void deploy(JsonNode app) {
        old.api().put("/v2/apps" + app.path("id").asText(), app.toString());
        old.await(
                "the deployment ends",
                () -> old.api().require("/v2/deployments").isEmpty());
    }

    private static int instances(LocalCluster cluster, String id) {
        return cluster.api().require("/v2/apps" + id).at("/app/tasks").size();
    }

    private static void awaitRound(Path log, LocalCluster cluster) throws IOException {
        int before = Files.exists(log) ? Files.readAllLines(log).size() : 0;
        cluster.await(
                "a round ends",
                () -> Files.exists(log)
                        && Files.readAllLines(log).stream()
                                .skip(before)
                                .anyMatch(line -> line.startsWith("child ")
                                        && line.contains(cluster.home().toString())));
    }

    private static List<Long> slots(Path log, String job) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith(job + " "))
                .map(line -> Long.parseLong(line.split(" ", -1)[1]))
                .toList();
    }

    /** Imports everything, and checks that the old cluster receives no write. */
    private static List<String> apply() {
        int before = Collections.frequency(RELAY.writes(), old.url());
        var items = moor(
                        "import", "--mesos", source, "--marathon", source, "--chronos", source, "--apply", "-o", "json")
                .items();
        assertThat(Collections.frequency(RELAY.writes(), old.url())).isEqualTo(before);
        assertThat(items).noneMatch(item -> item.startsWith("skipped"));
        return items;
    }

    private static ImportCommand move(String direction, String id, String switchCommand) {
        return moor("import", direction, id, "--switch", switchCommand, "--timeout", "90");
    }

    private static ImportCommand moor(String... arguments) {
        return ImportCommand.run(here.home(), master, arguments);
    }
}
