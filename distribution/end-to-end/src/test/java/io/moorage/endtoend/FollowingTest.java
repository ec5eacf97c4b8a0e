package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every command that follows work against every disturbance, on three masters and two agents. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
class FollowingTest {
    /** The first two hit the service, and the drain hits the agent of all tasks. */
    enum Disturbance {
        RESTART,
        UPDATE,
        DRAIN,
        FAILOVER
    }

    /**
     * A cell is "follows" for a command that continues with the current task, and exits with 0 if its work finishes. Any
     * other cell is the exit code and a part of standard error.
     */
    private static final String TABLE = """
            logs web -f                  | follows       | follows       | follows           | follows
            logs TASK -f                 | 0 was killed  | 0 was killed  | 0 was killed      | follows
            logs batch:job -f            | follows       | follows       | follows           | follows
            events -f --all              | follows       | follows       | follows           | follows
            port-forward web 0:PORT0     | follows       | follows       | follows           | follows
            port-forward TASK 0:PORT0    | 1 not running | 1 not running | 1 not running     | follows
            exec web -- ROWS             | 143 killed    | 143 killed    | 143 killed        | 1 was lost
            run ~/job.yaml               | follows       | follows       | follows           | follows
            run ~/web.yaml --watch 15s   | follows       | follows       | follows           | follows
            BATCH -- ROWS                | follows       | follows       | 0 starts again    | follows
            BATCH --no-restart -- ROWS   | follows       | follows       | 143 drain         | follows
            BATCH -t -- ROWS             | follows       | follows       | 125 drain         | 125 session has ended
            """;

    /** Prints numbered rows until its file exists. */
    private static final String ROWS =
            "n=0; until [ -e \"$1\" ]; do n=$((n + 1)); echo \"row $MESOS_TASK_ID $n\"; sleep 0.5; done";

    private static final Map<String, MoorProcess> MASTERS = new LinkedHashMap<>();
    private static final List<MoorProcess> SERVERS = new ArrayList<>();
    private static Path home;
    private static InProcessMoor moor;

    private final Map<BackgroundCommand, String> commands = new LinkedHashMap<>();

    @BeforeAll
    static void startCluster() throws IOException {
        home = Files.createTempDirectory("moor"); // JUnit's directories are too long for a socket's path.
        Files.writeString(home.resolve("rows.sh"), ROWS);
        var addresses = List.of(Ports.masterAddress(), Ports.masterAddress(), Ports.masterAddress());
        var all = String.join(",", addresses);
        for (var address : addresses) {
            MASTERS.put(address, server("master --http %s --masters %s".formatted(address, all)));
        }
        // Below the ephemeral ports, and apart from those of other tests and their agents.
        for (int from : List.of(30_700, 30_750)) {
            server("agent --master %s --http 127.0.0.1:0 --ip 127.0.0.1 --runtime process".formatted(all)
                    + " --resources cpus:4;mem:1024;ports:[%d-%d]".formatted(from, from + 49));
        }
        moor = new InProcessMoor(home, Map.of("MOOR_MASTER", all, "MOOR_WATCH", "0s"));
        Outages.AWAIT_LONG.until(
                "the cluster is ready",
                () -> agents().size() == 2 && moor.run("ps").exitCode() == 0);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepFollowingOrSayWhyNot(Disturbance disturbance) throws IOException {
        // given all tasks on one agent, and commands that are connected to the leader
        var leader =
                "127.0.0.1:" + get("/moorage/v1/discovery").at("/leader/port").asInt();
        moor = new InProcessMoor(
                home, Map.of("MOOR_MASTER", leader + "," + String.join(",", MASTERS.keySet()), "MOOR_WATCH", "0s"));
        var finish = home.resolve("finish-" + disturbance);
        var agents = agents();
        moor.output("deactivate " + agents.getLast());
        deploy("1");
        var first = instance();
        startCommands(disturbance, first, finish);
        moor.output("reactivate " + agents.getLast());

        // when
        switch (disturbance) {
            case RESTART -> moor.output("kill " + first);
            case UPDATE -> deploy("2");
            case DRAIN -> moor.output("drain %s --deadline 8s".formatted(agents.getFirst()));
            case FAILOVER -> MASTERS.remove(leader).killHard();
        }
        await("an instance runs", () -> instance().equals(first) == (disturbance == Disturbance.FAILOVER));
        var current = instance();
        var marker = "marker-" + disturbance.name().toLowerCase(Locale.ROOT);
        moor.outputOnceReady("batch run --cpus 0.1 --id %s -- true".formatted(marker));

        // then
        commands.forEach((command, cell) -> check(command, cell, current, marker));
        Files.createFile(finish);
        moor.output("rm web");
        commands.forEach(this::checkEnd);
        moor.output("rm batch:job");
        if (disturbance == Disturbance.DRAIN) {
            moor.output("reactivate " + agents.getFirst());
        }
    }

    private void startCommands(Disturbance disturbance, String task, Path finish) throws IOException {
        var rows = "sh %s/rows.sh %s".formatted(home, finish);
        Files.writeString(
                home.resolve("job.yaml"), "{kind: batch, id: job, cpus: 0.1, mem: 32, command: %s}".formatted(rows));
        var lines = TABLE.lines().sorted(Comparator.comparing(line -> !line.startsWith("run ~/job")));
        for (var line : lines.toList()) {
            var cells = line.split(" *\\| *", -1);
            var command = new BackgroundCommand(
                    moor,
                    cells[0].replace("TASK", task)
                            .replace("BATCH", "batch run --cpus 0.1 --mem 32")
                            .replace("ROWS", rows));
            commands.put(command, cells[1 + List.of(Disturbance.values()).indexOf(disturbance)]);
            await(
                    "the job has a task",
                    () -> get("/moorage/v1/batch/job").path("live").asInt() == 1);
        }
        commands.keySet()
                .forEach(command ->
                        await("it has started", () -> !command.output().isEmpty()));
    }

    /** Checks a command while its work is unfinished. */
    private void check(BackgroundCommand command, String cell, String instance, String marker) {
        var text = command.toString();
        if (text.startsWith("moor port-forward")) {
            var address =
                    Pattern.compile("127.0.0.1:\\d+").matcher(text).results().findFirst();
            var forwarded =
                    new MasterClient(MasterAddress.parse(address.orElseThrow().group(), "test"), "test");
            await(text, () -> !command.running() || forwarded.get("/").text().contains(instance));
            assertThat(command.running()).as(command::toString).isEqualTo(cell.equals("follows"));
        } else if (text.startsWith("moor events")) {
            await(text, () -> command.output().contains(marker));
        } else if (text.contains("--watch")) {
            await(text, () -> !command.running());
        } else if (cell.equals("follows") && !text.startsWith("moor run")) {
            int printed = command.output().length();
            var task = text.matches("(?s)moor logs web.*") ? instance : "row";
            await(text, () -> command.output().substring(printed).contains(task));
        }
    }

    private void checkEnd(BackgroundCommand command, String cell) {
        var text = command.toString();
        if (!cell.equals("follows")) {
            var expected = cell.split(" ", 2);
            assertThat(command.exitCode()).as(command::toString).hasToString(expected[0]);
            assertThat(command.errors()).as(command::toString).contains(expected[1]);
        } else if (!text.matches("(?s)moor (events|port-forward).*")) {
            assertThat(command.exitCode()).as(command::toString).isZero();
        }
        // No task's row is missing or repeated.
        var last = new HashMap<String, Integer>();
        Pattern.compile("row (\\S*) (\\d+)")
                .matcher(command.output())
                .results()
                .forEach(row -> assertThat(row.group(2))
                        .as(command::toString)
                        .isEqualTo(last.merge(row.group(1), 1, Integer::sum).toString()));
    }

    private static void deploy(String version) throws IOException {
        Files.writeString(home.resolve("web.yaml"), """
                kind: service
                id: web
                cpus: 0.1
                mem: 32
                env: {VERSION: "%s"}
                command: >-
                  printf '{"task":"%%s"}' $MESOS_TASK_ID > index.html;
                  /bin/busybox httpd -f -p 127.0.0.1:$PORT0 & exec sh %s/rows.sh never
                """.formatted(version, home));
        moor.output("run ~/web.yaml");
    }

    private static String instance() {
        var tasks = get("/v2/apps/web").at("/app/tasks");
        assertThat(tasks.findValuesAsText("state")).containsExactly("TASK_RUNNING");
        return tasks.at("/0/id").asText();
    }

    private static List<String> agents() {
        return Json.elements(get("/moorage/v1/agents").path("agents")).stream()
                .map(agent -> agent.path("id").asText())
                .toList();
    }

    private static JsonNode get(String path) {
        var address = MASTERS.keySet().iterator().next();
        return new MasterClient(MasterAddress.parse(address, "test"), "test")
                .get(path)
                .orFail(path, "")
                .json();
    }

    private void await(String what, Callable<Boolean> condition) {
        Outages.AWAIT.reporting(commands.keySet()::toString).until(what, condition);
    }

    private static MoorProcess server(String line) throws IOException {
        var name = "s" + SERVERS.size();
        var arguments = (line + " --data " + home.resolve(name)).split(" ", -1);
        SERVERS.add(new MoorProcess(home, Path.of("../launcher/target/plugins"), name, arguments));
        return SERVERS.getLast();
    }

    @AfterEach
    void stopCommands() {
        commands.keySet().forEach(BackgroundCommand::close);
    }

    @AfterAll
    static void stopCluster() throws IOException {
        SERVERS.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
        try (var paths = Files.walk(home)) {
            paths.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        }
    }
}
