package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SmallDocker;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real agent with {@code --manage-disk}, and a Docker engine on a small disk. */
@Tag("full")
@Tag("scenarios")
@Tag("docker")
@Tag("registry")
@Tag("root")
class ManagedDiskEndToEndTest {
    private static final String TALK =
            "for i in 1 2 3 4; do yes $(printf %0999d 1) | head -c 3000000; sleep 1; done; exec sleep 600";

    @BeforeAll
    static void requireRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "Only root can start a Docker engine.");
    }

    @Test
    void shouldRemoveImagesBeforeLogsAndNeverAVolume() throws Exception {
        try (var docker = new SmallDocker("size=200m");
                var cluster = new LocalCluster("marathon-like").agentOn(docker.disk())) {
            // given a task with a log and a volume
            var images = new ArrayList<String>();
            for (int version = 0; version < 7; version++) {
                images.add(docker.publish("app:" + version, 25));
            }
            start(cluster, docker);
            cluster.services().create("""
                    {"id": "db", "role": "db", "cpus": 0.1, "mem": 64, "disk": 20, "cmd": "head -c 3000000 /dev/zero >data/rows; %s",
                     "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 16}}]}}""".formatted(TALK));
            var db = task(cluster, "db");

            // when more images are deployed than fit
            var sandboxes = new ArrayList<Path>();
            for (var image : images) {
                var app = "app" + sandboxes.size();
                run(cluster, app, image, "exec sleep 600");
                sandboxes.add(cluster.sandbox(task(cluster, app)));
                assertThat(cluster.services().app(app).findValue("lastTaskFailure"))
                        .isNull();
                cluster.api().delete("/v2/apps/%s?force=true".formatted(app));
                cluster.await(
                        "the container is removed",
                        () -> docker.run("docker ps -aq").isEmpty());
            }

            // then
            var kept = docker.images();
            assertThat(kept).contains(images.getLast()).doesNotContain(images.getFirst());

            // when other files fill the disk while the agent is down
            cluster.agent().killHard();
            docker.fillUntilFree(15);
            cluster.agent().startAgain();

            // then
            cluster.await("there is room", () -> docker.disk().toFile().getUsableSpace() > 30 << 20);
            assertThat(docker.images()).hasSizeLessThan(kept.size());
            assertThat(sandboxes).allMatch(Files::exists);
            assertThat(Files.readString(cluster.sandbox(db).resolve("stdout")).indexOf(0))
                    .as("a trimmed part")
                    .isNegative();

            // when a task fills its writable layer
            run(cluster, "writer", images.getLast(), "while :; do head -c 10000000 /dev/zero >>/big; sleep .2; done");

            // then
            awaitEviction(cluster, "the agent's disk");
            assertThat(task(cluster, "db")).isEqualTo(db);
            cluster.await(
                    "the volume is counted",
                    () -> disk(cluster).at("/usedBytes/volumes").asLong() >= 3_000_000);
            assertThat(cluster.sandbox(db).resolve("data/rows")).hasSize(3_000_000);
            Keepers.endBelow(docker.disk());
        }
    }

    @Test
    void shouldReportAndRelieveDockersOwnDiskWithoutHarmingOthers() throws Exception {
        try (var docker = new SmallDocker("size=100m,nr_inodes=3000");
                var cluster = new LocalCluster("marathon-like")) {
            // given
            var image = docker.publish("app:1", 5);
            var old = docker.publish("app:0", 1);
            start(cluster, docker);
            run(cluster, "old", old, "exec sleep 600");
            task(cluster, "old");
            cluster.api().delete("/v2/apps/old?force=true");
            run(cluster, "talker", image, "head -c 2000000 /dev/zero >/layer; " + TALK);
            var talker = task(cluster, "talker");
            var log = cluster.sandbox(talker).resolve("stdout");
            cluster.await(
                    "both copies of the log are counted",
                    () -> disk(cluster).at("/usedBytes/logs").asLong() > 15_000_000);
            assertThat(disk(cluster).at("/usedBytes/logs").asLong()).isLessThan(18_000_000);
            assertThat(disk(cluster).at("/usedBytes/layers").asLong()).isBetween(2_000_000L, 2_500_000L);
            var agent = cluster.api()
                    .require("/moorage/v1/agents")
                    .at("/agents/0/id")
                    .asText();
            assertThat(cluster.run("describe", agent, "--master", cluster.address()))
                    .contains("docker: ok", "images ");

            Await.until(
                    "the task's metric has its layer and both logs",
                    () -> metrics(cluster, agent),
                    text -> text.lines()
                            .filter(line -> line.startsWith("moorage_task_disk_used_bytes"))
                            .anyMatch(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))) > 17_000_000));
            assertThat(metrics(cluster, agent))
                    .contains("disk_used_bytes{kind=\"images\"}", "free_bytes{disk=\"docker\"}");

            // when other files take the inodes
            docker.run("mkdir disk/many; cd disk/many; seq $(($(stat -f -c %d .) - 100)) | xargs touch");

            // then
            cluster.await("the unused image is removed", () -> docker.images().equals(List.of(image)));

            // when they take the bytes
            docker.fillUntilFree(0);
            docker.run("rm -r disk/many");

            // then
            cluster.await("it is a problem", () -> problems(cluster).contains("docker disk has 0 of 100 MiB free"));
            assertThat(cluster.api().require("/moorage/v1/agents").toString()).contains("Docker's disk is full");
            docker.run("rm disk/filler");
            cluster.await("the problem ends", () -> !problems(cluster).contains("docker disk"));

            // when a task fills its writable layer
            run(cluster, "writer", image, "while :; do head -c 50000000 /dev/zero >>/big; sleep 1; done");

            // then
            awaitEviction(cluster, "Docker's disk");
            cluster.await("there is room", () -> docker.disk().toFile().getUsableSpace() > 50 << 20);
            assertThat(task(cluster, "talker")).isEqualTo(talker);
            assertThat(Files.readString(log).indexOf(0)).as("a trimmed part").isNegative();
        }
    }

    private static void start(LocalCluster cluster, SmallDocker docker) throws IOException {
        cluster.withVariable("DOCKER_HOST", docker.host())
                .startMasterAndAgent(
                        "--manage-disk",
                        "--disk-watch-interval=2",
                        "--gc-disk-headroom=0",
                        "--resources=cpus:2;mem:2048;disk:150");
    }

    private static void run(LocalCluster cluster, String app, String image, String command) {
        cluster.services().create("""
                {"id": "%s", "cmd": "%s", "cpus": 0.1, "mem": 256, "disk": 10, "taskKillGracePeriodSeconds": 0, "backoffSeconds": 300,
                 "container": {"type": "DOCKER", "docker": {"image": "%s"}}}""".formatted(app, command, image));
    }

    private static String task(LocalCluster cluster, String app) {
        return cluster.services().awaitRunning(app, 1).first();
    }

    private static void awaitEviction(LocalCluster cluster, String disk) {
        cluster.await(
                "the writer is evicted",
                () -> cluster.api().require("/v2/apps/writer").toString().contains("Evicted because " + disk));
        cluster.api().delete("/v2/apps/writer?force=true");
    }

    private static JsonNode disk(LocalCluster cluster) {
        return cluster.api().require("/moorage/v1/agents").at("/agents/0/disk");
    }

    private static String metrics(LocalCluster cluster, String agent) throws IOException {
        try (var in = URI.create("%s/moorage/v1/agents/%s/metrics".formatted(cluster.url(), agent))
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String problems(LocalCluster cluster) {
        return cluster.api().require("/moorage/v1/lists/problems?type=disk").toString();
    }
}
