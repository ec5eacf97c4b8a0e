package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Volumes without a name, and the adoption of persistent volumes, with a real master, agent and command line. */
@Tag("system")
class VolumeAdoptionTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static final String COMMAND = "echo x >> data/log; echo starts-$(wc -l < data/log); exec sleep 600";
    private static final String APP = """
    id: db
    cmd: %s
    container: {type: MESOS, volumes: [{containerPath: data, mode: RW, persistent: {size: 10}}]}
    """.formatted(COMMAND);
    private static final String SERVICE = """
    moorage: 1
    kind: service
    id: db
    command: %s
    volumes: {data: 10MiB}
    """.formatted(COMMAND);
    private static final String POD = """
    moorage: 1
    kind: service
    id: shop/db
    containers:
      main:
        command: echo started >> data/log; exec sleep 600
        volumes: {data: {shared: files, size: 10MiB}}
      other:
        command: until grep -q started in/log; do sleep 0.1; done; echo written > in/other; exec sleep 600
        volumes: {in: {shared: files}}
    """;
    private static final String JOB = """
    moorage: 1
    kind: job
    id: read
    timeout: 30s
    command: until cat in/other; do sleep 0.1; done
    volumes: {in: {name: shop.db--files-0, readOnly: true}}
    """;

    private final InProcessMoor moor = InProcessMoor.at(SHARED.cluster());

    @Test
    void shouldKeepTheDataOfAnAppUntilAPurge() throws IOException {
        run(APP);
        awaitStarts(1);

        run(moor.succeed("convert", "db"));
        assertThat(moor.succeed("describe", "db")).contains("moor volume adopt /db");
        assertThat(moor.succeed("volume", "adopt", "db", "--timeout", "60")).contains("db--data-0", "Adopted 1 volume");
        awaitStarts(2);
        assertThat(moor.succeed("volume", "list")).contains("db--data-0").doesNotContain("db_0");

        assertThat(moor.succeed("rm", "db")).contains("'db--data-0' stays");
        assertThat(run(SERVICE)).doesNotContain("empty");
        awaitStarts(3);

        assertThat(moor.succeed("rm", "db", "--purge", "--yes"))
                .contains("Destroyed volume 'db--data-0'")
                .doesNotContain("stays");
        run(SERVICE.replace("starts-", "again-"));
        Await.until("an empty start", () -> moor.succeed("logs", "db").contains("again-1"));
        moor.succeed("rm", "db");
        assertThat(moor.succeed("rm", "db", "--purge", "--yes")).contains("Destroyed volume 'db--data-0'");
    }

    @Test
    void shouldShareOneNamedVolumeAmongContainers() throws IOException {
        run(POD);

        run(JOB);

        assertThat(moor.succeed("logs", "read")).contains("written");
    }

    private String run(String definition) throws IOException {
        return moor.succeed(
                "run",
                Files.writeString(moor.home().resolve("workload.yaml"), definition)
                        .toString(),
                "--force");
    }

    private void awaitStarts(int count) {
        Await.until("start " + count, () -> moor.succeed("logs", "db").contains("starts-" + count));
    }
}
