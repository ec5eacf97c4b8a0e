package io.moorage.agent.runtime.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerUsageTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "anon 100\nfile 5020\nshmem 5000\n",
                "cache 1\nrss 1\nshmem 1\ntotal_cache 5020\ntotal_rss 100\ntotal_shmem 5000\n"
            })
    void shouldCountSharedMemoryAsResidentInBothCgroupVersions(String stat, @TempDir Path cgroup) throws IOException {
        Files.writeString(cgroup.resolve("memory.stat"), stat);
        var usage = new TreeMap<String, Number>();

        ContainerUsage.memory(cgroup, usage);

        assertThat(usage)
                .containsEntry("mem_rss_bytes", 5100L)
                .containsEntry("mem_cache_bytes", 20L)
                .containsEntry("mem_anon_bytes", 100L)
                .containsEntry("mem_file_bytes", 5020L);
    }

    @Test
    void shouldCountMappedSharedMemoryOfAProcessWithoutCgroups() throws IOException {
        var script = """
                $id = shmget(0, 40e6, 0600); $at = shmat($id, undef, 0); shmctl($id, 0, 0);
                memwrite($at, "x", $_ * 4000, 1) for 0 .. 9999; close STDOUT; <STDIN>""";
        var process = new ProcessBuilder("perl", "-MIPC::SysV=shmat,memwrite", "-e", script).start();
        try {
            assertThat(process.getInputStream()).isEmpty();

            var usage = ContainerUsage.now();

            assertThat(usage.of(process.pid()).get("mem_rss_bytes").longValue()).isGreaterThan(39_000_000);
            assertThat(usage.reading(process.pid()).orElseThrow().memBytes()).isGreaterThan(39_000_000);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void shouldReadTheStallTimeOfACgroup(@TempDir Path cgroup) throws IOException {
        var pressure = Files.writeString(
                cgroup.resolve("cpu.pressure"),
                "some avg10=1.00 avg60=0.00 avg300=0.00 total=2500000\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=7\n");

        assertThat(WaitTimes.stalled(pressure)).contains(Duration.ofMillis(2500));
        assertThat(WaitTimes.stalled(cgroup.resolve("memory.pressure"))).isEmpty();
    }

    @Test
    void shouldBoundAvailableMemoryByTheTightestEnclosingCgroup(@TempDir Path slice) throws IOException {
        var meminfo = Files.writeString(slice.resolve("meminfo"), "MemFree: 1 kB\nMemAvailable:   8 kB\n");
        var base = Files.createDirectory(slice.resolve("base"));
        Files.createFile(slice.resolve("cgroup.procs"));
        Files.createFile(base.resolve("cgroup.procs"));
        Files.writeString(base.resolve("memory.max"), "max\n");
        assertThat(HostMemory.availableBytes(meminfo, Optional.of(base))).hasValue(8192);

        Files.writeString(slice.resolve("memory.max"), "5000\n");
        Files.writeString(slice.resolve("memory.current"), "4500\n");
        Files.writeString(slice.resolve("memory.stat"), "file 3300\nshmem 3000\ninactive_file 200\nactive_file 100\n");

        assertThat(HostMemory.availableBytes(meminfo, Optional.of(base))).hasValue(800);
    }
}
