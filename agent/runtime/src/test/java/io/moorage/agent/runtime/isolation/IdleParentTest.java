package io.moorage.agent.runtime.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On a directory that stands for a cgroup v1 hierarchy. */
class IdleParentTest {
    private static final ContainerId ID = new ContainerId("c-1");

    @TempDir
    Path root;

    private Path own;

    @BeforeEach
    void createHierarchy() throws IOException {
        own = Files.createDirectories(root.resolve("slice/agent"));
        Files.createFile(root.resolve("release_agent"));
        for (var cgroup : List.of(root, own.getParent(), own)) {
            Files.createFile(cgroup.resolve("cgroup.procs"));
            Files.writeString(cgroup.resolve("cpu.cfs_quota_us"), "-1\n");
        }
    }

    @ParameterizedTest
    @CsvSource({"cpu.idle,1", "cpu.shares,2", "cpu.weight,1"})
    void shouldUseTheLowestPriorityThatTheKernelHasAtTheTop(String file, String value) throws IOException {
        var setting = Files.createFile(
                Files.createDirectory(root.resolve("m-revocable")).resolve(file));

        idleParent().add(ID);

        assertThat(setting).hasContent(value);
        assertThat(idleParent().find(ID)).contains(new CgroupDirectory(setting.getParent()));
        assertThat(idleParent().notAtTop()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cpu.cfs_quota_us,50000", "cpu.max,50000 100000", "memory.max,1073741824", "cpuset.cpus,0-1"})
    void shouldStayWithinAnEnclosingLimitAndBeFoundAfterItIsLifted(String file, String value) throws IOException {
        var limit = Files.writeString(own.resolveSibling(file), value);
        var beside = Files.createDirectory(own.resolve("m-revocable"));
        Files.createFile(beside.resolve("cpu.idle"));

        idleParent().add(ID);

        assertThat(idleParent().notAtTop().orElseThrow()).contains(limit.toString());
        Files.delete(limit);
        assertThat(idleParent().find(ID)).contains(new CgroupDirectory(beside));
    }

    @Test
    void shouldReportAHierarchyThatIsNotTheHosts() throws IOException {
        Files.delete(root.resolve("release_agent"));

        assertThat(idleParent().notAtTop().orElseThrow()).contains("container");
    }

    @Test
    void shouldFallBackToTheSmallestWeightOnOldSystemd() throws IOException {
        var weights = new ArrayList<String>();

        CgroupRoot.makeIdle(
                command -> {
                    if (command.contains("CPUWeight=idle")) {
                        throw new IOException("Failed to parse CPUWeight");
                    }
                    weights.add(command.getLast());
                    return "";
                },
                "a.slice");

        assertThat(weights).containsExactly("CPUWeight=1");
    }

    @Test
    void shouldLowerAProcessThatHasNoCgroup() throws IOException {
        var argv = new ArrayList<>(EntryScript.revocablePrefix(List.of(), Map.of(), false));
        // Field 41 is the policy, and 5 is SCHED_IDLE.
        argv.addAll(List.of("awk", "{ print (NF > 1 ? $41 : $1) }", "/proc/self/oom_score_adj", "/proc/self/stat"));

        var output = new ProcessBuilder(argv).redirectErrorStream(true).start().getInputStream();

        assertThat(output).hasContent("1000\n5\n");
    }

    private IdleParent idleParent() {
        return new IdleParent(new CgroupRoot(root, false), Optional.empty(), List.of(own.resolve("m")));
    }
}
