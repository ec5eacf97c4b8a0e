package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Preemption and node pools together under {@code moor up}, judged by what the tasks themselves record. */
@Tag("full")
@Tag("scenarios")
class PlannerScenariosTest {
    private static final String SMALL = "{'name': 'small', 'resources': {'cpus': 1, 'mem': 512}, 'pricePerHour': 1}";
    private static final String LARGE = "{'name': 'large', 'resources': {'cpus': 4, 'mem': 1024}, 'pricePerHour': 5}";
    /** An agent on which none of these tasks fits. */
    private static final String TINY = "cpus:0.05;mem:64";

    private final LocalCluster cluster = new LocalCluster();
    private final RunLog started = new RunLog(cluster.home().resolve("started"));
    private final RunLog stopped = new RunLog(cluster.home().resolve("stopped"));

    PlannerScenariosTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        try (cluster) {
            cluster.run("down");
        }
    }

    @Test
    void shouldPreemptASingleTaskRatherThanAGang() throws IOException {
        start("cpus:8;mem:2048", "--fair-share-after", "3");
        cluster.run("priority", "set", "a", "0", "--preemptible");
        batch("single", "'role': 'a', 'array': 2, 'cpus': 1");
        batch("train", "'role': 'a', 'array': 6, 'cpus': 1, 'gang': true");
        awaitStarts("single", 2);
        awaitStarts("train", 6);

        batch("other", "'role': 'b', 'array': 1, 'cpus': 1");

        awaitStarts("other", 1);
        assertThat(stopped.runs()).map(RunLog.Run::key).containsExactly("single");
    }

    @Test
    void shouldRentInsteadOfPreemptingTasksThatWouldNeedAMachine() throws IOException {
        start("cpus:2;mem:1024", "--fair-share-after", "3");
        cluster.run("priority", "set", "a", "0", "--preemptible");
        pool(SMALL, "'max': 3");
        batch("first", "'role': 'a', 'array': 4, 'cpus': 0.5");
        awaitStarts("first", 4);

        batch("second", "'role': 'b', 'array': 2, 'cpus': 0.5");

        awaitStarts("second", 2);
        assertThat(stopped.runs()).isEmpty();
        assertThat(machines("type")).containsExactly("small");
    }

    @Test
    void shouldRentForSharesOfGpusByDevice() throws IOException {
        start(TINY);
        pool("{'name': 'gpu', 'resources': {'cpus': 4, 'mem': 1024, 'gpus': 2}, 'pricePerHour': 1}", "'max': 4");

        batch("shares", "'array': 3, 'cpus': 0.1, 'gpus': 0.6");

        awaitStarts("shares", 3);
        assertThat(machines("type")).containsExactly("gpu", "gpu");
    }

    @ParameterizedTest
    @CsvSource({"0.5, 3, small small small", "0.9, 1, large"})
    void shouldRunAnEveryAgentServiceOnEachRentedMachine(double cpus, int tasks, String types) throws IOException {
        start(TINY);
        service("logs", "'everyAgent': true, 'cpus': 0.3, 'constraints': [['moorage.pool', 'IS', 'burst']]");
        pool(SMALL + "," + LARGE, "'max': 4");

        batch("work", "'array': %d, 'cpus': %s".formatted(tasks, cpus));

        awaitStarts("work", tasks);
        awaitStarts("logs", tasks);
        assertThat(machines("type")).containsExactly(types.split(" "));
        assertThat(stopped.runs()).isEmpty();
    }

    @Test
    void shouldKeepAServiceUntilItsReplacementsRunAfterAnInterruptionNotice() throws IOException {
        start(TINY);
        pool(SMALL.replace("'price", "'interruptible': true, 'price"), "'max': 2");
        service("web", "'instances': 2, 'cpus': 0.2, 'interruptible': true");
        awaitStarts("web", 2);
        var first = machines("id").getFirst();

        Files.createFile(cluster.data().resolve("master/machines/" + first + "/interrupt"));

        cluster.await("an old instance stops", () -> !stopped.runs().isEmpty());
        assertThat(started.runs()).hasSizeGreaterThan(2);
        cluster.await("the machine is returned", () -> !machines("id").contains(first));
        assertThat(started.runs()).hasSize(4);
    }

    @Test
    void shouldShrinkToALoweredMaximumAndKeepNoMachineForRevocableWork() throws IOException {
        start(TINY);
        pool(SMALL, "'max': 3, 'idleSeconds': 5");
        submit("/moorage/v1/batch", "{'id': 'regular', 'array': 500, 'cpus': 1, 'mem': 32, 'command': 'sleep 4'}");
        cluster.await("three machines are busy", () -> machines("state").equals(List.of("BUSY", "BUSY", "BUSY")));

        pool(SMALL, "'max': 1, 'idleSeconds': 5");
        cluster.await("one machine is left", () -> machines("state").size() == 1);

        batch("spare", "'array': 500, 'cpus': 0.5, 'revocable': true");
        cluster.run("rm", "regular");
        awaitStarts("spare", 1);
        cluster.await("no machine is left", () -> machines("state").isEmpty());
    }

    @Test
    void shouldRentOneMachineForAnInstanceThatCanNeverStart() throws IOException {
        start(TINY);
        pool(SMALL, "'max': 4");

        service("fixed", "'cpus': 0.5, 'requirePorts': true, 'portDefinitions': [{'port': 31501}]");

        Await.atMost(Duration.ofMinutes(3))
                .until(
                        "explain gives the cause",
                        () -> cluster.api()
                                .get("/moorage/v1/explain/workloads/service/fixed")
                                .toString()
                                .contains("could not take it"));
        assertThat(machines("type")).containsExactly("small");
    }

    @Test
    void shouldReplaceAnIdleMachineOfTheWrongType() throws IOException {
        start(TINY);
        pool(SMALL + "," + LARGE, "'min': 1, 'max': 1");
        cluster.await("the small machine is idle", () -> machines("state").equals(List.of("IDLE")));

        batch("big", "'array': 1, 'cpus': 3");

        awaitStarts("big", 1);
        assertThat(machines("type")).containsExactly("large");
    }

    @Test
    void shouldTryEveryTypeBeforeRepeatingOneThatNeverJoins() throws IOException {
        start(TINY);
        var requests = Files.createFile(cluster.home().resolve("requests"));
        var machines = Files.createDirectory(cluster.home().resolve("cloud"));
        var read = "read -r call; id=$(echo \"$call\" | sed 's/.*\"id\":\"\\([^\"]*\\)\".*/\\1/'); cd " + machines;
        var settings = "'create': '%s', 'delete': '%s', 'list': '%s'"
                .formatted(
                        program("create", read + "; touch $id; echo $id >>" + requests),
                        program("delete", read + "; rm -f $id"),
                        program(
                                "list",
                                "echo \"[$(ls %s | sed 's/.*/{\"id\":\"&\",\"state\":\"running\"}/' | paste -sd,)]\""
                                        .formatted(machines)));
        var types = Stream.of("a:1", "b:2", "c:3")
                .map(type ->
                        SMALL.replace("small", type.substring(0, 1)).replace("Hour': 1", "Hour'" + type.substring(1)))
                .collect(Collectors.joining(","));
        run(
                "{'kind': 'pool', 'id': 'burst', 'provider': 'command', 'settings': {%s}, 'types': [%s], 'max': 1, 'joinTimeoutSeconds': 35}"
                        .formatted(settings, types));

        batch("work", "'array': 1, 'cpus': 1");

        Await.atMost(Duration.ofMinutes(3))
                .until(
                        "three machines were requested",
                        () -> Files.readAllLines(requests).size() >= 3);
        assertThat(Files.readAllLines(requests)).map(id -> id.split("-", -1)[1]).startsWith("a", "b", "c");
    }

    private Path program(String name, String script) throws IOException {
        var file = Files.writeString(cluster.home().resolve(name), "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private void start(String resources, String... flags) throws IOException {
        cluster.start(Stream.concat(Stream.of("--runtime", "process", "--resources", resources), Stream.of(flags))
                .toArray(String[]::new));
    }

    private void pool(String types, String fields) throws IOException {
        run("{'kind': 'pool', 'id': 'burst', 'provider': 'local', 'types': [%s], %s}".formatted(types, fields));
    }

    private void run(String definition) throws IOException {
        cluster.run(
                "run",
                Files.writeString(cluster.home().resolve("definition.json"), definition.replace('\'', '"'))
                        .toString());
    }

    private void batch(String id, String fields) {
        submit("/moorage/v1/batch", "{'id': '%s', 'mem': 32, 'command': '%s', %s}".formatted(id, command(id), fields));
    }

    private void service(String id, String fields) {
        submit("/v2/apps", "{'id': '%s', 'mem': 32, 'cmd': '%s', %s}".formatted(id, command(id), fields));
    }

    private void submit(String path, String definition) {
        cluster.api().post(path, definition.replace('\'', '"'));
    }

    /** Runs until it is stopped. */
    private String command(String id) {
        return "stop() { %s; exit 1; }; trap stop TERM; %s; sleep 600 & wait"
                .formatted(stopped.command(id), started.command(id));
    }

    private void awaitStarts(String id, int count) {
        Await.atMost(Duration.ofMinutes(2))
                .until(
                        "%d tasks of '%s' have started".formatted(count, id),
                        () -> started.runs().stream()
                                        .filter(run -> run.key().equals(id))
                                        .count()
                                >= count);
    }

    private List<String> machines(String field) {
        return cluster.api()
                .require("/moorage/v1/pools/machines")
                .path("machines")
                .findValuesAsText(field);
    }
}
