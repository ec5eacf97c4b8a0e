package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The example of Kafka keeps its address and its records when the broker restarts. */
@Tag("full")
@Tag("engines")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class KafkaExampleTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MultiHostCluster cluster;
    private KafkaBroker kafka;

    @AfterEach
    void stop() throws Exception {
        if (kafka != null) {
            kafka.stop();
        }
        cluster.stop();
    }

    @Test
    void shouldKeepEveryRecordThroughARestart() throws Exception {
        // given
        cluster = new MultiHostCluster(directory, 1);
        cluster.startWithOneMaster("");
        cluster.startProxy();
        kafka = new KafkaBroker(cluster, "numbers");
        kafka.produce("numbers", 20);
        kafka.follow("numbers");
        Outages.AWAIT_LONG.until(
                "records arrive", () -> kafka.received("numbers").size() > 20);
        System.out.println("The broker delivers records.");

        // when
        cluster.team().output("moor restart --timeout 200 /kafka");
        int count = kafka.stopProducing();

        // then
        Outages.AWAIT_LONG.until(
                "all records arrive", () -> kafka.received("numbers").size() >= count);
        KafkaBroker.assertExactlyOnce(
                kafka.received("numbers").stream()
                        .map(KafkaBroker.Received::value)
                        .toList(),
                count);
        assertThat(cluster.team()
                        .output(
                                "moor exec /kafka -- ./tool consumer.ConsoleConsumer --topic numbers --from-beginning --max-messages "
                                        + count))
                .contains("Processed a total of %d messages".formatted(count));
    }
}
