package io.moorage.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slurm's {@code demand.awk}. Each line of a queue is a job from {@code squeue} or a node from {@code sinfo}. */
class SlurmDemandTest {
    private static final String SMALL = "PD|1|1|1|cpu=1,mem=500M|N/A|N/A|(null)|Resources;";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "an empty queue # node|worker|idle|worker0 # 0 # 0 # 0",
                "jobs that share workers # " + SMALL + SMALL + SMALL + " # 2 # 0 # 0",
                "busy workers # node|worker|alloc|worker0;node|large|mix|large0;" + SMALL + " # 2 # 1 # 0",
                "exclusive jobs # PD|1|1|1|cpu=1,mem=9M|N/A|N/A|(null)|None|NO;PD|1|1|1|cpu=1,mem=9M|N/A|N/A|(null)|None|NO # 2 # 0 # 0",
                "a dependency # PD|1|1|1|cpu=1,mem=500M|N/A|N/A|(null)|Dependency # 0 # 0 # 0",
                "two nodes # PD|2|2|1|cpu=2,mem=1G|N/A|N/A|(null)|Resources # 2 # 0 # 0",
                "much memory # PD|1|1|1|cpu=1,mem=4G|N/A|N/A|(null)|Resources # 0 # 1 # 0",
                "a constraint # PD|1|1|1|cpu=1,mem=500M|N/A|N/A|large|Priority # 0 # 1 # 0",
                "a GPU # PD|1|1|1|cpu=1,mem=500M|gres:gpu:1|N/A|(null)|Resources # 0 # 0 # 1",
                "more CPUs than any node has # PD|1|10|1|cpu=10,mem=5G|N/A|N/A|(null)|Resources # 5 # 0 # 0",
                "a job that fits nowhere # PD|1|16|16|cpu=16,mem=1G|N/A|N/A|(null)|Resources # 0 # 0 # 0"
            })
    void shouldPrintTheTotalForEachSize(String name, String queue, int worker, int large, int gpu) throws Exception {
        try (var source = getClass().getResourceAsStream("template/slurm/demand.awk")) {
            Files.copy(Objects.requireNonNull(source), directory.resolve("demand.awk"));
        }
        Files.writeString(directory.resolve("sizes"), "worker 2 1984 0\nlarge 8 16320 0\ngpu 4 16320 1\n");
        Files.writeString(directory.resolve("queue"), queue.replace(';', '\n') + "\n");

        var awk = new ProcessBuilder("awk", "-F", "|", "-f", "demand.awk", "sizes", "queue")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(awk.getInputStream().readAllBytes(), UTF_8).lines())
                .containsExactly("demand worker " + worker, "demand large " + large, "demand gpu " + gpu);
    }
}
