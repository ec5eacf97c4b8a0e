package io.moorage.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Fault;
import io.moorage.testing.Keepers;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that write too much, on a real agent. */
@Tag("gate")
@Tag("faults")
class TaskDiskTest {
    private static final String WRITE_DATA = "while :; do head -c 20000000 /dev/zero >> data; sleep 1; done";

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldTrimOutputAndEnforceTheQuota() throws Exception {
        try (var cluster = LocalCluster.masterAndAgent(
                "--runtime=process",
                "--task-log-max=1MB",
                "--enforce_container_disk_quota",
                "--container_disk_watch_interval=1secs")) {
            // when
            start(cluster, "talker", "seq 3000000; exec sleep 600");
            var talker = cluster.services().awaitTask("talker", "").path("id").asText();
            start(cluster, "writer", WRITE_DATA);

            // then
            awaitFailure(cluster, "writer", "Disk limit exceeded");
            var file = "/moorage/v1/tasks/%s/%s/file?path=stdout"
                    .formatted(
                            cluster.api()
                                    .require("/v2/info")
                                    .path("frameworkId")
                                    .asText(),
                            talker);
            var client = new MasterClient(MasterAddress.parse(cluster.address(), "the test"), "the test");
            var kept = Outages.AWAIT.untilPresent(
                    "the output is trimmed",
                    () -> Optional.of(client.filePart(file, 0, "", "")).filter(part -> part.offset() > 21_700_000));
            assertThat(kept.size() - kept.offset()).isGreaterThanOrEqualTo(1 << 20);
            try (var followed = client.bytes(file + "&follow", "", "")) {
                assertThat(new String(followed.readNBytes(57), UTF_8))
                        .matches("\\[moorage: %d bytes of output were trimmed]\n\\d{7}\n".formatted(kept.offset()));
            }
            assertThat(cluster.services().awaitTask("talker", "").path("id").asText())
                    .isEqualTo(talker);
        }
    }

    @Test
    @Tag("root")
    void shouldSurviveAFullDiskWithoutFlags(@TempDir Path disk) throws Exception {
        assumeTrue(shell(disk, "mount -t tmpfs -o size=100m tmpfs \"$PWD\"") == 0, "Mounting requires root.");
        try (var cluster = new LocalCluster("marathon-like")
                .agentOn(disk)
                .startMasterAndAgent("--runtime=process", "--resources=disk:80")) {
            // when a task prints three times the size of the disk
            start(
                    cluster,
                    "talker",
                    "for i in $(seq 60); do yes | head -c 5000000; sleep .05; done; touch printed; exec sleep 600");
            var talker = cluster.services().awaitTask("talker", "").path("id").asText();
            var sandbox = cluster.sandbox(talker);
            cluster.await("it has printed", () -> Files.exists(sandbox.resolve("printed")));

            // then
            assertThat(Files.size(sandbox.resolve("stdout"))).isGreaterThan(200_000_000);

            // when another task fills the disk while the agent is down
            start(cluster, "writer", "until [ -e go ]; do sleep .1; done; while :; do cat /dev/zero >> data; done");
            var writer = cluster.sandbox(
                    cluster.services().awaitTask("writer", "").path("id").asText());
            cluster.agent().killHard();
            Files.createFile(writer.resolve("go"));
            cluster.await("the disk is full", () -> disk.toFile().getUsableSpace() == 0);
            Fault.AGENT_DISK_FULL.record();
            cluster.agent().startAgain();

            // then
            awaitFailure(cluster, "writer", "Evicted");
            cluster.await("its sandbox is deleted", () -> Files.notExists(writer));
            assertThat(cluster.services().awaitTask("talker", "").path("id").asText())
                    .isEqualTo(talker);
            assertThat(cluster.agent().alive()).isTrue();
        } finally {
            Keepers.endBelow(disk);
            assertThat(shell(disk, "umount -l \"$PWD\"")).isZero();
        }
    }

    @Test
    @Tag("root")
    void shouldTreatFewInodesAsDiskPressure(@TempDir Path disk, @TempDir Path counter) throws Exception {
        assumeTrue(
                shell(disk, "mount -t tmpfs -o size=2g,nr_inodes=200 tmpfs \"$PWD\"") == 0, "Mounting requires root.");
        try (var cluster = new LocalCluster("marathon-like").agentOn(disk).startMasterAndAgent("--runtime=process")) {
            // when short tasks need several times the inodes of the disk
            var runs = counter.resolve("runs").toFile();
            cluster.services().create("""
                    {"id": "many", "cmd": "echo >>%s", "instances": 8, "cpus": 0.1, "mem": 32,
                     "backoffSeconds": 0, "backoffFactor": 1}
                    """.formatted(runs));

            // then
            cluster.await("100 have run", () -> runs.length() >= 100);
            assertThat(cluster.api().require("/v2/apps/many").toString()).doesNotContain("No space left");
            cluster.api().delete("/v2/apps/many?force=true");

            // when one task keeps creating files
            start(cluster, "creator", "while :; do i=$((i+1)); true >f$i || sleep 1; done");

            // then
            awaitFailure(cluster, "creator", "few free inodes");
            Fault.AGENT_INODES_EXHAUSTED.record();
        } finally {
            Keepers.endBelow(disk);
            assertThat(shell(disk, "umount -l \"$PWD\"")).isZero();
        }
    }

    @Test
    @Tag("root")
    @Tag("full")
    @Tag("faults")
    void shouldStopTheTenantThatFillsTheDiskAndSpareTheOthers(@TempDir Path disk) throws Exception {
        assumeTrue(shell(disk, "mount -t tmpfs -o size=100m tmpfs \"$PWD\"") == 0, "Mounting requires root.");
        try (var cluster = new LocalCluster("marathon-like", "batch")
                .agentOn(disk)
                .startMasterAndAgent("--runtime=process", "--resources=cpus:2;mem:1024;disk:80")) {
            // given a service that is over its request, and a workflow between two steps
            start(cluster, "blue", "head -c 15000000 /dev/zero >data; exec sleep 600");
            var blue = cluster.services().awaitTask("blue", "").path("id").asText();
            cluster.api().post("/moorage/v1/batch", """
                    {"id": "flow", "cpus": 0.1, "mem": 16, "steps": [
                      {"name": "make", "command": "echo result >out; echo $PWD >%s/made", "outputs": ["out"]},
                      {"name": "wait", "command": "touch %1$s/waits; sleep 600", "after": ["make"]}]}""".formatted(disk));
            cluster.await("the second step runs", () -> Files.exists(disk.resolve("waits")));
            var output = Path.of(Files.readString(disk.resolve("made")).strip(), "out");

            // when a sandbox grows
            start(
                    cluster,
                    "writer",
                    "mkdir %s/once && head -c 78000000 /dev/zero >data; exec sleep 600".formatted(disk));

            // then
            awaitFailure(cluster, "writer", "Evicted");
            cluster.await("its sandbox is deleted", () -> disk.toFile().getUsableSpace() > 50_000_000);
            assertThat(output).hasContent("result");

            // when a volume grows
            cluster.services().create("""
                    {"id": "red", "role": "red", "cpus": 0.1, "mem": 256,
                     "cmd": "test -e data/big || { head -c 80000000 /dev/zero >data/big; }; exec sleep 600",
                     "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 16}}]}}""");

            // then
            awaitFailure(cluster, "red", "has a size of 16 MiB");
            cluster.await(
                    "the agent warns",
                    () -> cluster.api().require("/moorage/v1/state").toString().contains("exceeds its size"));
            assertThat(cluster.services().awaitTask("blue", "").path("id").asText())
                    .isEqualTo(blue);
        } finally {
            Keepers.endBelow(disk);
            assertThat(shell(disk, "umount -l \"$PWD\"")).isZero();
        }
    }

    private static void start(LocalCluster cluster, String app, String command) throws IOException {
        cluster.services()
                .create("{\"id\":\"%s\",\"cmd\":\"%s\",\"cpus\":0.1,\"mem\":256,\"disk\":10}".formatted(app, command));
    }

    private static void awaitFailure(LocalCluster cluster, String app, String cause) {
        cluster.awaitPresent(
                cause,
                () -> Optional.of(cluster.api()
                                .require("/v2/apps/" + app)
                                .at("/app/lastTaskFailure/message")
                                .asText())
                        .filter(message -> message.contains(cause)));
    }

    private static int shell(Path directory, String line) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", line)
                .directory(directory.toFile())
                .start()
                .waitFor();
    }
}
