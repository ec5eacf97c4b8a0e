package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.SparkStream.Run;
import io.moorage.testing.Await;
import io.moorage.testing.Poller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team's Structured Streaming job copies a Kafka topic to files through five faults, with TLS and a confined token. */
@Tag("full")
@Tag("spark")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class SparkStreamFaultsTest {
    private static final String LEASE = "/moorage/v1/named-volumes/spark-lease-numbers";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MultiHostCluster cluster;
    private ClusterApi api;
    private KafkaBroker kafka;
    private SparkStream stream;
    private Instant faultAt;

    @AfterEach
    void stop() throws Exception {
        if (kafka != null) {
            kafka.stop();
        }
        cluster.stop();
    }

    @Test
    void shouldWriteEveryRecordOnceAndNeverRunTwoDrivers() throws Exception {
        // given
        cluster = new MultiHostCluster(directory, 1);
        cluster.startWithOneMaster("--agent-ping-timeout 4");
        cluster.startProxy();
        api = new ClusterApi(cluster.masters().subList(0, 1), cluster::team, cluster::logs);
        kafka = new KafkaBroker(cluster, "numbers");
        kafka.produce("numbers", 20);
        faultAt = Instant.now();
        stream = new SparkStream(cluster);
        awaitOutput("the submission");

        // when
        killDriver();
        destroyHost();
        partition();
        drain();
        failOver();
        int count = kafka.stopProducing();

        // then
        await().until("all records", () -> stream.committed().size() >= count);
        KafkaBroker.assertExactlyOnce(stream.committed(), count);
        var turns = new ArrayList<Run>();
        for (var run : stream.signsOfLife()) {
            if (turns.isEmpty() || !turns.getLast().equals(run)) {
                turns.add(run);
            }
        }
        assertThat(turns).as("no driver is alive after another has started").doesNotHaveDuplicates();
        System.out.printf("%d records, each once, from %d runs of the driver.%n", count, turns.size());
    }

    private void killDriver() throws IOException {
        var old = beginFault();
        var jvm = ProcessHandle.of(old.pid()).orElseThrow();
        assertThat(jvm.info().commandLine().orElseThrow()).contains(directory.toString());
        jvm.destroyForcibly();
        awaitSuccessor(old, "a killed driver");
    }

    private void destroyHost() throws IOException {
        var agentId = api.read(LEASE).required("agentId").asText();
        var old = beginFault();
        cluster.destroy(hostOf(old));
        awaitSuccessor(old, "a destroyed host");
        cluster.operator().output("moor mark-gone --yes " + agentId);
        cluster.replace(hostOf(old));
        awaitAgents();
    }

    /** The masters give the driver up after 20 s. It still reaches its checkpoint, so only the lease holds its successor back. */
    private void partition() throws Exception {
        var old = beginFault();
        cluster.isolate(hostOf(old));
        int before = stream.signsOfLife().size();
        awaitSuccessor(old, "a partition");
        var signs = stream.signsOfLife();
        assertThat(Collections.frequency(signs.subList(before, signs.size()), old))
                .as("signs of life of the driver that was cut off")
                .isGreaterThan(25);
        cluster.heal();
        awaitAgents();
    }

    private void drain() throws IOException {
        var old = beginFault();
        var agentId = api.read(LEASE).required("agentId").asText();
        cluster.operator().output("moor drain " + agentId);
        awaitSuccessor(old, "a drain");
        assertThat(stream.signsOfLife().getLast().address()).isNotEqualTo(old.address());
        cluster.operator().output("moor reactivate " + agentId);
    }

    /** The other masters join only now, which leaves more CPU time to the drivers' starts. */
    private void failOver() throws IOException {
        cluster.addMasters();
        var old = api.leader();
        faultAt = Instant.now();
        cluster.server(old).killHard();
        assertThat(api.leader()).isNotEqualTo(old);
        awaitAgents();
        awaitOutput("a failover");
    }

    private Run beginFault() throws IOException {
        faultAt = Instant.now();
        return stream.signsOfLife().getLast();
    }

    private void awaitSuccessor(Run old, String fault) throws IOException {
        await().until(
                        "a new driver after " + fault,
                        () -> !stream.signsOfLife().getLast().equals(old));
        awaitOutput(fault);
    }

    private void awaitOutput(String after) throws IOException {
        int before = stream.committed().size();
        await().until("output after " + after, () -> stream.committed().size() > before);
        System.out.printf(
                "Output continued %d s after %s.%n",
                Duration.between(faultAt, Instant.now()).toSeconds(), after);
    }

    private void awaitAgents() {
        api.await(
                "/master/slaves",
                "three active agents",
                state -> state.path("slaves")
                                .valueStream()
                                .filter(agent -> agent.path("active").asBoolean())
                                .count()
                        == 3);
    }

    private Poller await() {
        return Await.atMost(Duration.ofMinutes(5))
                .reporting(() -> cluster.operator()
                        .run(
                                "moor ps; moor volume list; find ../node? -name stderr | xargs -r ls -tr | tail -3 | xargs -r tail -n 30")
                        .output());
    }

    private TestHost hostOf(Run run) {
        return cluster.agents().stream()
                .filter(agent -> agent.address().equals(run.address()))
                .findFirst()
                .orElseThrow();
    }
}
