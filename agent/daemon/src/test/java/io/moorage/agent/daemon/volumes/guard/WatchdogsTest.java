package io.moorage.agent.daemon.volumes.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class WatchdogsTest {
    private final String id = UUID.randomUUID().toString();

    @TempDir
    Path directory;

    private Process process;
    private GuardedTask task;

    /** The writer has left the task's session and has no token, as a database's workers do. */
    @BeforeEach
    void start() throws IOException {
        var builder = new ProcessBuilder(
                        "setsid", "sh", "-c", "env -i setsid sh -c 'while echo >>log; do sleep 0.005; done' & wait")
                .directory(directory.toFile());
        builder.environment().put("MOORAGE_TASK_TOKEN", id);
        process = builder.start();
        task = GuardedTask.of(id, id, false, process.pid());
        awaitGrowth();
    }

    @AfterEach
    void stop() {
        Await.until("the task is gone", () -> !task.kill());
    }

    @Test
    void shouldStopEveryProcessWithoutCgroups() throws IOException {
        var freezer = new Freezer.Signals(task);

        Await.until("the task is frozen", freezer::freeze);

        assertThat(process.descendants().map(each -> Proc.stat(each.pid(), Proc.STATE)))
                .contains("T")
                .isSubsetOf("T", "Z");
        freezer.thaw();
        awaitGrowth();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldThawWhenTheAgentExitsOrHangs(boolean exits) throws IOException {
        Await.until("the task is frozen", Freezer.of(task)::freeze);
        var watchdog = new GuardProcess(Freeze.class, exits ? "PT1H" : "PT0S");

        watchdog.send(task.format());
        if (exits) {
            watchdog.detach();
        }

        awaitGrowth();
        watchdog.detach();
        Await.until("the watchdog exits", () -> !watchdog.isAlive());
    }

    @Test
    void shouldKillAFrozenTaskWhosePidWasNeverReported() throws IOException {
        Await.until("the task is frozen", Freezer.of(task)::freeze);
        long writer = process.children().findFirst().orElseThrow().pid();
        var past = Duration.ofSeconds(1);

        try (var leases = new Leases(directory, "boot", copy -> List.of(GuardedTask.of(id, id, false, 0)))) {
            leases.set(".", Optional.of(past));
            assertThat(leases.stored(".")).isEqualTo(past);
        }

        Await.until(
                "all is killed", () -> !process.isAlive() && Set.of("", "Z").contains(Proc.stat(writer, Proc.STATE)));
        assertThat(new Leases(directory, "next-boot", copy -> List.of()).stored("."))
                .isZero();
    }

    @Test
    void shouldNotMistakeAReusedPidForTheTask() {
        var other = UUID.randomUUID().toString();

        assertThat(new GuardedTask(other, other, false, process.pid(), "1").processes())
                .isEmpty();
    }

    @Test
    @Tag("root")
    void shouldFreezeACgroupOfVersion2() throws IOException {
        var top = Cgroup.top(Cgroup.V2).filter(cgroup -> cgroup.canWrite("cgroup.procs"));
        Assumptions.assumeTrue(top.isPresent(), "needs a writable cgroup2 mount");
        var own = new Cgroup(Files.createDirectory(top.orElseThrow().directory().resolve("test-" + id)));
        try {
            task.processes().forEach(own::take);

            Await.until("the task is frozen", Freezer.of(task)::freeze);

            assertThat(own.read("cgroup.events")).contains("frozen 1");
            assertThat(Freeze.thaw(task)).isTrue();
            awaitGrowth();
        } finally {
            Await.until(
                    "the cgroup is deleted",
                    () -> !task.kill() && own.directory().toFile().delete());
        }
    }

    private void awaitGrowth() {
        var log = directory.resolve("log").toFile();
        long size = log.length();
        Await.until("the task writes", () -> log.length() > size);
    }
}
