package io.moorage.benchmarks.savings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.benchmarks.savings.GpuTrace.Size;
import io.moorage.binpacking.BinPackingAllocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GpuReplayTest {
    @TempDir
    private Path directory;

    @Test
    void shouldAllocateMoreGpusThanBestFit() {
        var random = new Random(1);
        var shares = List.of(0L, 0L, 200L, 300L, 500L, 700L, 1000L, 1000L, 2000L);
        var sizes = Stream.generate(() -> new Size(
                        2000L + 2000L * random.nextInt(8),
                        4096L << random.nextInt(4),
                        shares.get(random.nextInt(shares.size()))))
                .limit(30)
                .toList();
        var machines = IntStream.range(0, 40)
                .mapToObj(i -> i % 2 == 0 ? new Size(96_000, 393_216, 8000) : new Size(64_000, 262_144, 2000))
                .toList();
        var arrivals = new GpuTrace(sizes, machines).arrivals(1);

        long allocated = new GpuReplay(machines, Optional.of(new BinPackingAllocator())).run(arrivals);

        assertThat(GpuTrace.gpus(arrivals)).isBetween(260_000L, 262_000L);
        assertThat(allocated).isGreaterThan(GpuBenchmark.bestFit(machines, arrivals));
    }

    @Test
    void shouldReadSharesAndRejectAListWithoutGpus() throws IOException {
        var header = "name,cpu_milli,memory_mib,num_gpu,gpu_milli\n";
        var machines = Files.writeString(directory.resolve("nodes"), "cpu_milli,memory_mib,gpu\n8000,1024,2\n");
        var tasks =
                Files.writeString(directory.resolve("tasks"), header + "a,1000,64,1,460\nb,500,0,2,1000\nc,1,1,0,0\n");
        var none = Files.writeString(directory.resolve("none"), header + "c,1,1,0,0\n");

        assertThat(GpuTrace.read(tasks, machines).tasks())
                .containsExactly(new Size(1000, 64, 460), new Size(500, 0, 2000), new Size(1, 1, 0));
        assertThatThrownBy(() -> GpuTrace.read(none, machines)).hasMessageContaining("Cannot read trace");
    }
}
