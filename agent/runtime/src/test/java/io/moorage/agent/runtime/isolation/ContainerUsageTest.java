package io.moorage.agent.runtime.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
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
}
