package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Processes and containers use named volumes on a cluster with TLS. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("restic")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VolumeMountsTest {
    private static MultiHostCluster cluster;
    private static TestHost host;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start("--archive " + directory.resolve("store"), "");
        host = cluster.operator();
        team = cluster.team();
        for (var agent : cluster.agents()) {
            agent.output("""
        mkdir -p image/bin image/app/empty; cd image; cp "$(command -v busybox)" bin/; $PWD/bin/busybox --install bin
        cd app; echo seeded >file; ln file hard; ln -s file link; mknod null c 1 3
        chown -hR 101:102 .; chmod 750 .; chmod 640 file
        tar -C .. -c . | docker import - app:test""");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Order(0)
    void shouldGiveAnImagesFilesToTheTeamsUser() throws IOException {
        run(team, """
        kind: job
        id: writer
        image: app:test
        command: 'echo more >>/app/file && touch /app/empty/new $MESOS_SANDBOX/data/new && grep seeded /app/file'
        volumes: {/app: {name: own, size: 5MiB}, data: {name: plain, size: 5MiB}}
        """);
    }

    @Test
    @Order(1)
    void shouldSeedOnceAndKeepOwnersThroughASnapshotAndAMove() throws IOException {
        run(host, """
        kind: service
        id: app
        image: app:test
        command: 'while :; do echo >>/app/log; sleep 0.1; done'
        stopTimeout: 1s
        volumes: {/app: {name: app, size: 20MiB, snapshots: {before: 'echo hooked >/app/file'}}}
        """);
        assertThat(
                        host.output(
                                "moor exec app -- sh -ec 'cd /app; stat -c %u:%g:%a . file; cat link; test file -ef hard; test ! -e null; rmdir empty'"))
                .contains("101:102:750\n101:102:640\nseeded");

        host.output("moor volume snapshot app; moor volume move app; moor volume create copy --size 20MiB --from app");

        host.await(
                "moor exec app -- sh -ec 'test ! -e /app/empty; stat -c %u:%g:%a /app; cat /app/hard'",
                "101:102:750\nhooked");
        run(host, """
        kind: job
        id: reader
        image: app:test
        user: '101'
        command: 'grep hooked /a/file && touch /a/new 2>&1 | grep Read-only && touch /b/new'
        volumes: {/a: {name: copy, readOnly: true}, /b: {name: fresh, size: 5MiB}}
        """);
    }

    @Test
    @Order(2)
    void shouldMountVolumesForProcessesAndTheirGroups() throws IOException {
        run(team, """
        kind: service
        id: group
        stopTimeout: 1s
        volumes: {data: {name: near, size: 5MiB}, /srv/moorage-far: {name: far, size: 5MiB}}
        containers:
          first: {kind: init, command: 'echo near >>data/file; echo far >>/srv/moorage-far/file'}
          main: {command: 'sleep 600'}
        """);

        team.output("moor volume snapshot near; moor volume move near");

        host.await("find ../node? -path '*named-volumes*' -name file -exec grep -c far {} ';'", "2");
        run(team, """
        kind: job
        id: look
        command: 'grep near in/file && grep far /srv/moorage-far/file && ! touch in/new && ! touch /srv/moorage-far/new'
        volumes: {in: {name: near, readOnly: true}, /srv/moorage-far: {name: far, readOnly: true}}
        """);
        assertThat(host.run(
                                "find ../node? -path '*named-volumes*' -name file | xargs setpriv --reuid=101 --regid=102 --clear-groups cat")
                        .output()
                        .lines())
                .isNotEmpty()
                .allMatch(line -> line.endsWith("Permission denied"));
    }

    @Test
    @Order(3)
    void shouldKillOnlyLeasedTasksWhenTheAgentHangs() throws Exception {
        var service = """
        kind: service
        id: %1$s
        command: 'exec env -i /bin/sleep %2$s'
        volumes: {data: {name: %1$s, size: 5MiB, recover: %3$s}}
        """;
        var mark = "7" + ProcessHandle.current().pid();
        run(team, service.formatted("unleased", mark + 0, "manual"));
        run(team, service.formatted("process", mark + 1, "{after: 10s}"));
        run(team, service.formatted("container", mark + 1, "{after: 10s}") + "image: app:test\n");
        var count = "echo running:$(pgrep -cf '^/bin/sleep " + mark + "%d$')";
        host.await(count.formatted(1), "running:2");

        for (var agent : cluster.agents()) {
            cluster.server(agent).signal("STOP");
        }

        host.await(count.formatted(1), "running:0");
        assertThat(host.output(count.formatted(0))).contains("running:1");
        cluster.restart(cluster.agents().toArray(TestHost[]::new));
        host.await(count.formatted(1), "running:2");
    }

    /** Runs a job to its success, or a service until it is ready. */
    private static void run(TestHost client, String definition) throws IOException {
        Files.writeString(client.home().resolve("workload.yaml"), "moorage: 1\n" + definition);
        client.output("moor run workload.yaml");
    }
}
