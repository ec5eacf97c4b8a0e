package io.moorage.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slurm's controller follows the sizes of its workers, through the template's {@code bin/nodes}. */
class SlurmSizesTest {
    @TempDir
    Path sandbox;

    @BeforeEach
    void writeFiles() throws Exception {
        try (var source = getClass().getResourceAsStream("template/slurm/bin/nodes")) {
            Files.copy(Objects.requireNonNull(source), sandbox.resolve("nodes"));
        }
        Files.writeString(sandbox.resolve("first-port"), "24000\n");
        Files.createDirectory(sandbox.resolve("data"));
    }

    @Test
    void shouldKeepTheControllersTaskAndSendItTheNewSizes() {
        var cluster = new AdjustingHost();
        var fields = "'template': 'slurm', 'components': {'worker': {%s}}";
        cluster.run(fields.formatted("'scale': {'max': 2}"));
        var controller = cluster.engine.task("controller-0");

        cluster.run(fields.formatted("'cpus': 2, 'scale': {'max': 3}"));

        assertThat(cluster.engine.task("controller-0")).isSameAs(controller);
        assertThat(controller.killWanted()).isFalse();
        assertThat(cluster.engine.takeUpdates(controller).getLast().inbox().toUtf8())
                .contains("WORKER_CPUS=2\n", "WORKER_MAX=3\n");
    }

    @Test
    void shouldKeepTheSizeOfARunningWorkerAndGiveOtherNodesTheNewOne() throws Exception {
        Files.writeString(sandbox.resolve("data/reported"), "worker1 1 1088 0\n");
        Files.writeString(sandbox.resolve("updates"), "WORKER_CPUS=4\nWORKER_MEM=2112\nWORKER_MAX=3\n");

        var lines = nodes();

        assertThat(lines.get(0)).startsWith("NodeName=worker0 Port=24000 CPUs=4 RealMemory=2048 ");
        assertThat(lines.get(1)).startsWith("NodeName=worker1 Port=24001 CPUs=1 RealMemory=1024 ");
        assertThat(lines.getLast()).contains(" Nodes=worker[0-119] MaxNodes=3 ", " DefMemPerCPU=512");
        assertThat(sandbox.resolve("sizes")).hasContent("worker 4 2048 0");
    }

    @Test
    void shouldKeepASizeInThePartitionUntilItsLastWorkerHasLeft() throws Exception {
        Files.writeString(sandbox.resolve("data/reported"), "gpu0 4 8256 2\n");

        var lines = nodes();

        assertThat(lines.get(240)).startsWith("NodeName=gpu0 Port=24240 ").endsWith(" Gres=gpu:a100:2");
        assertThat(lines.getLast()).contains(" Nodes=worker[0-119],gpu[0-119] ");
        assertThat(sandbox.resolve("sizes")).hasContent("worker 1 1024 0");
    }

    private List<String> nodes() throws Exception {
        var builder = new ProcessBuilder("sh", "-e", "nodes")
                .directory(sandbox.toFile())
                .redirectErrorStream(true);
        var environment = builder.environment();
        for (var name : List.of("WORKER", "LARGE", "GPU")) {
            environment.putAll(
                    Map.of(name + "_CPUS", "1", name + "_MEM", "1088", name + "_GPUS", "0", name + "_MAX", "0"));
        }
        environment.putAll(Map.of(
                "COMPONENT",
                "controller",
                "WORKER_MAX",
                "2",
                "GPU_TYPE",
                "a100",
                "ENGINE_UPDATES",
                sandbox + "/updates"));
        return new String(builder.start().getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
    }
}
