package io.moorage.agent.runtime.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of a unit. The vm suite runs against the real systemd. */
class CgroupDelegationTest {
    private final List<List<String>> started = new ArrayList<>();

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "a.service, no, control-group, tasks.scope",
        "a.service, yes, process, tasks.scope",
        "a.service/subgroup, yes, process, tasks.scope",
        "a.service, yes, control-group, a.service",
        "a.scope/moorage-supervisor, yes, control-group, a.scope",
        "session-1.scope, no, control-group, tasks.scope"
    })
    void shouldUseOwnUnitOnlyIfItIsDelegatedAndNeverRestartsWithTasks(
            String own, String delegate, String killMode, String expected) throws IOException {
        assertThat(acquire(own, delegate, killMode)).isEqualTo(root.resolve("x.slice/" + expected));
    }

    @Test
    void shouldStartOneScopeInTheSliceOfTheService() throws IOException {
        acquire("a.service", "no", "process");
        acquire("a.service", "no", "process");

        assertThat(started).hasSize(1);
        assertThat(started.getFirst()).contains("--system", "--slice=x.slice", "-pDelegate=yes");
    }

    @Test
    void shouldPreferTheCompanionUnit() throws IOException {
        var companion = Files.createDirectories(root.resolve("x.slice/a-tasks.service"));

        assertThat(acquire("a.service", "yes", "control-group")).isEqualTo(companion);
    }

    private Path acquire(String own, String delegate, String killMode) throws IOException {
        Systemd systemd = command -> {
            if (command.contains("systemd-run")) {
                started.add(command);
                return "";
            }
            if (command.contains("-pControlGroup")) {
                return started.isEmpty() ? "" : "/x.slice/tasks.scope";
            }
            return command.contains("-pDelegate") ? delegate : killMode;
        };
        var cgroup = Files.createDirectories(root.resolve("x.slice/" + own));
        return new CgroupDelegation(systemd, new CgroupMounts.Mount(root, cgroup)).acquire("tasks");
    }
}
