package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team maps a function of its script over 1,000 inputs, and the only master that it has named dies meanwhile. */
@Tag("full")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("scenarios")
class PythonClientTest {
    /** The shared directory only lets the test count the calls, and hold the later ones until the leader is dead. */
    private static final String SCRIPT = """
            import os, time, moorage
            SHARED = 'SHARED_DIRECTORY'

            def square(number):
                with open(SHARED + '/calls', 'a') as calls:
                    calls.write(f'{number}\\n')
                while number >= 200 and not os.path.exists(SHARED + '/killed'):
                    time.sleep(0.1)
                return number * number, os.environ['MOORAGE_JOB'], os.environ['MOORAGE_HOST_IP']

            if __name__ == '__main__':
                with moorage.Executor(python='/usr/bin/python3', cpus=1, mem=64) as pool:
                    squares, jobs, hosts = zip(*pool.map(square, range(1000), chunksize=5))
                assert list(squares) == [number * number for number in range(1000)]
                print(len(squares), 'results of', len(set(jobs)), 'job on', len(set(hosts)), 'hosts')
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MultiHostCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start("--bundles " + directory.resolve("bundles"), "");
    }

    @AfterEach
    void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Timeout(900)
    void shouldCallEachInputOnceThroughAFailover() throws Exception {
        var leader = new ClusterApi(cluster).leader();
        var team = cluster.team();
        var calls = Files.createFile(cluster.shared().resolve("calls"));
        Files.setPosixFilePermissions(calls, PosixFilePermissions.fromString("rw-rw-rw-"));
        Files.writeString(
                team.home().resolve("squares.py"),
                SCRIPT.replace("SHARED_DIRECTORY", cluster.shared().toString()));
        var script = team.with("MOOR_MASTER", "https://" + MultiHostCluster.endpoint(leader))
                .with("PYTHONPATH", AuthorShell.ROOT + "/distribution/python/src")
                .start("squares", "/usr/bin/python3 -B squares.py");
        try {
            Outages.AWAIT_LONG.reporting(script::output).until("the map is under way", () -> {
                assertThat(script.alive()).as(script::output).isTrue();
                return Files.readAllLines(calls).size() > 200;
            });

            cluster.server(leader).killHard();
            Files.createFile(cluster.shared().resolve("killed"));

            Outages.AWAIT_LONG.reporting(script::output).until("the script exits", () -> !script.alive());
        } finally {
            script.killHard();
        }

        assertThat(script.output()).isEqualTo("1000 results of 1 job on 2 hosts\n");
        assertThat(Files.readAllLines(calls).stream().map(Integer::valueOf).sorted())
                .containsExactlyElementsOf(IntStream.range(0, 1000).boxed().toList());
        new ClusterApi(cluster)
                .await(
                        ClusterApi.BATCH,
                        "no job is left",
                        list -> list.path("jobs").isEmpty());
        cluster.assertCleanLogs();
    }
}
