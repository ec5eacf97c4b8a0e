package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adoption with a real master, agent and command line. */
@Tag("full")
@Tag("scenarios")
class VolumeAdoptionTest {
    private static final String SERVICE = """
    moorage: 1
    kind: service
    id: db
    update: {warmup: 0s, healthyFor: 0s}
    containers:
      main:
        command: echo started >> data/log; exec sleep 600
        volumes: {data: {shared: files, size: 10MiB}}
      other:
        command: exec sleep 600
        volumes: {in: {shared: files}}
    """;
    private static final String JOB = """
    moorage: 1
    kind: job
    id: read
    role: stateful
    timeout: 30s
    command: until [ $(wc -l < in/log) = 2 ]; do sleep 0.1; done; echo both-starts
    volumes: {in: {name: db-files-0}, out: {name: scratch, size: 5MiB, snapshots: off}}
    """;

    @Test
    void shouldKeepTheDataOfAServiceAndLetAJobMountIt() throws IOException {
        try (var cluster = new LocalCluster("marathon-like", "batch").start()) {
            cluster.run(
                    "run",
                    Files.writeString(cluster.home().resolve("db.yaml"), SERVICE)
                            .toString());

            assertThat(cluster.run("volume", "adopt", "db", "--timeout", "60"))
                    .contains("db-files-0", "Adopted 1 volume");

            cluster.run(
                    "run",
                    Files.writeString(cluster.home().resolve("read.yaml"), JOB).toString());
            assertThat(cluster.run("logs", "read")).contains("both-starts");
            assertThat(cluster.run("volume", "list"))
                    .contains("db-files-0", "scratch")
                    .doesNotContain("db_0");

            cluster.run("rm", "db");
            var unnamed = Files.writeString(
                    cluster.home().resolve("old.yaml"),
                    "moorage: 1\nkind: service\nid: db\ncommand: sleep 600\nvolumes: {data: 10MiB}\n");
            assertThat(cluster.run("run", unnamed.toString(), "--force", "--detach"))
                    .contains("starts with empty volumes", "db-files-0");
        }
    }
}
