package io.moorage.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slurm's {@code demand.awk}. Each line of a queue is a job from {@code squeue} or a node from {@code sinfo}. */
class SlurmDemandTest {
    private static final String SMALL = "PD|1|1|1|cpu=1,mem=500M|N/A|N/A|(null)|Resources;";
    private static final String TWO_GPUS = "worker 2 1984 0\ngpu 4 16320 2\n";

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
        assertThat(demand("worker 2 1984 0\nlarge 8 16320 0\ngpu 4 16320 1\n", queue))
                .containsExactly("demand worker " + worker, "demand large " + large, "demand gpu " + gpu);
    }

    /** The columns are those that Slurm 22.05 or 24.11 prints for the options. A worker has four CPUs and two GPUs. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "--gres=gpu                                 # 1 # 1 # gres:gpu|N/A               # N/A|1|N/A|*|N/A|N/A # 1",
                "--gres=gpu:a100                            # 1 # 1 # gres/gpu:a100|N/A          # N/A|1|N/A|*|N/A|N/A # 1",
                "--gres=gpu:a100:2 -N2                      # 2 # 2 # gres:gpu:a100:2|N/A        # N/A|2|N/A|*|N/A|N/A # 2",
                "--gres=gpu:1,scratch:50                    # 1 # 1 # gres:gpu:1,gres:scratch:50|N/A # N/A|1|N/A|*|N/A|N/A # 1",
                "--gpus=5                                   # 3 # 1 # N/A|gres:gpu:5             # N/A|1|N/A|*|N/A|N/A # 3",
                "--gpus=a100:5, with too low an estimate    # 1 # 1 # N/A|gres/gpu:a100:5        # N/A|1|N/A|*|N/A|N/A # 3",
                "--gpus=4 --gpus-per-node=2                 # 2 # 1 # gres:gpu:2|gres:gpu:4      # N/A|2|N/A|*|N/A|N/A # 2",
                "--gpus-per-task=1 -n1                      # 1 # 1 # N/A|N/A                    # gres:gpu:1|1|N/A|*|N/A|N/A # 1",
                "--gpus-per-task=a100:2 -n3                 # 3 # 3 # N/A|N/A                    # gres:gpu:a100:2|3|N/A|*|N/A|N/A # 3",
                "--tres-per-task=gres/gpu:1 -n3 -c2         # 1 # 6 # N/A|N/A                    # cpu=2,gres/gpu=1|3|N/A|*|N/A|N/A # 2",
                "--gpus-per-socket=1 --sockets-per-node=2   # 1 # 1 # N/A|N/A                    # N/A|1|gres:gpu:1|2|N/A|N/A # 1",
                "--gpus=2 --cpus-per-gpu=4                  # 1 # 1 # N/A|gres:gpu:2             # N/A|1|N/A|*|gres:gpu:4|N/A # 2",
                "--gpus=2 --mem-per-gpu=10G                 # 1 # 1 # N/A|gres:gpu:2             # N/A|1|N/A|*|N/A|gres:gpu:10240 # 2"
            })
    void shouldCountEveryWayToAskForGpus(String options, int nodes, int cpus, String totals, String shares, int gpu)
            throws Exception {
        var job = "PD|%d|%d|1|cpu=1,mem=992M|%s|(null)|Resources|OK|%s|7|".formatted(nodes, cpus, totals, shares);

        assertThat(demand(TWO_GPUS, job)).as(options).containsExactly("demand worker 0", "demand gpu " + gpu);
    }

    @Test
    void shouldCountTheGpusThatTasksPerGpuImplies() throws Exception {
        var job = "PD|1|4|1|cpu=4,mem=3968M|N/A|N/A|(null)|Resources|OK|N/A|4|N/A|*|N/A|N/A|7|";

        assertThat(demand(TWO_GPUS, "tasks-per-gpu|7|1;" + job)).containsExactly("demand worker 0", "demand gpu 2");
        assertThat(demand(TWO_GPUS, "tasks-per-gpu|8|1;" + job)).containsExactly("demand worker 0", "demand gpu 1");
    }

    @Test
    void shouldStartNoGpuWorkerForZeroGpus() throws Exception {
        assertThat(demand(TWO_GPUS, "PD|1|1|1|cpu=1,mem=992M|gres:gpu:0|N/A|(null)|Resources"))
                .containsExactly("demand worker 1", "demand gpu 0");
    }

    private List<String> demand(String sizes, String queue) throws Exception {
        try (var source = getClass().getResourceAsStream("template/slurm/demand.awk")) {
            Files.copy(Objects.requireNonNull(source), directory.resolve("demand.awk"), REPLACE_EXISTING);
        }
        Files.writeString(directory.resolve("sizes"), sizes);
        Files.writeString(directory.resolve("queue"), queue.replace(';', '\n') + "\n");

        var awk = new ProcessBuilder("awk", "-F", "|", "-f", "demand.awk", "sizes", "queue")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        return new String(awk.getInputStream().readAllBytes(), UTF_8).lines().toList();
    }
}
