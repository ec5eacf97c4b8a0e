package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentImage;
import io.moorage.api.FrameworkId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldSandboxesTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");
    private static final double HALF_FULL = 0.5;

    @TempDir
    private Path directory;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private static Path filled(ContainerConfig container) throws IOException {
        var sandbox = Files.createDirectories(Path.of(container.sandbox()));
        Files.createDirectories(sandbox.resolve("deep/er"));
        Files.writeString(sandbox.resolve("deep/er/file"), "x");
        Files.writeString(sandbox.resolve("stdout"), "hello");
        return sandbox;
    }

    @Test
    void shouldRemoveWhatIsOverForLongAndNothingElse() throws Exception {
        // given one task that runs, one that is over, and a link out of its sandbox
        var precious = Files.writeString(
                Files.createDirectory(directory.resolve("volume")).resolve("data"), "precious");
        try (var agent = new RunningAgent(directory)) {
            var running = filled(agent.launch(FRAMEWORK, "running", Map.of()));
            var ended = agent.launch(FRAMEWORK, "ended", Map.of());
            var over = filled(ended);
            Files.createSymbolicLink(over.resolve("link"), precious.getParent());
            agent.end(ended);
            var retention = new SandboxRetention(Duration.ofDays(10), 0.1, Duration.ofMinutes(1));
            var old = new OldSandboxes(directory.resolve("data/work"), retention, agent::image, () -> now);

            // when its time, four days on a disk that is half full, is not over
            old.look(HALF_FULL);
            now = now.plus(Duration.ofDays(4)).minusSeconds(1);
            old.look(HALF_FULL);

            // then
            assertThat(over.resolve("stdout")).exists();
            assertThat(old.metrics())
                    .containsEntry("gc/path_removals_pending", 1.0)
                    .containsEntry("gc/path_removals_succeeded", 0.0)
                    .containsEntry("slave/executor_directory_max_allowed_age_secs", (double)
                            Duration.ofDays(4).toSeconds());

            // when it is, and the agent was started anew in between
            old.close();
            now = now.plusSeconds(2);
            try (var next = new OldSandboxes(directory.resolve("data/work"), retention, agent::image, () -> now)) {
                next.look(HALF_FULL);

                // then
                assertThat(next.metrics())
                        .containsEntry("gc/path_removals_pending", 0.0)
                        .containsEntry("gc/path_removals_succeeded", 1.0);
            }
            assertThat(over.getParent().getParent()).doesNotExist();
            assertThat(running.resolve("deep/er/file")).exists();
            assertThat(precious).hasContent("precious");
        }
    }

    @Test
    void shouldCheckRepeatedlyOnceStarted() throws Exception {
        try (var agent = new RunningAgent(directory)) {
            var ended = agent.launch(FRAMEWORK, "ended", Map.of());
            var over = filled(ended);
            agent.end(ended);
            var retention = new SandboxRetention(Duration.ZERO, 0, Duration.ofMillis(10));

            // The first check only marks the sandbox, and the second removes it.
            try (var old =
                    new OldSandboxes(directory.resolve("data/work"), retention, agent::image, InstantSource.system())) {
                old.start();
                Await.until("the sandbox is removed", () -> !Files.exists(over));
            }
        }
    }

    @Test
    void shouldLimitThePauseByTheCurrentRetentionEvenIfTheCheckFails() {
        var retention = new SandboxRetention(Duration.ofSeconds(1000), 0, Duration.ofSeconds(1));
        var nanos = new AtomicLong();
        LongSupplier slow = () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        DoubleSupplier unreadable = () -> {
            throw new IllegalStateException("The disk is unreadable.");
        };
        var image = new AtomicReference<Supplier<AgentImage>>(() -> AgentImage.EMPTY);
        try (var old = new OldSandboxes(directory, retention, () -> image.get().get(), () -> now)) {
            assertThat(old.check(() -> HALF_FULL, () -> 0)).hasSeconds(1);
            assertThat(old.check(() -> HALF_FULL, slow)).hasSeconds(5);
            assertThat(old.check(unreadable, slow)).hasSeconds(1);

            image.set(() -> {
                throw new IllegalStateException("The state is unavailable.");
            });

            assertThat(old.check(() -> 0.75, slow)).hasMillis(2500);
        }
    }

    @Test
    void shouldLengthenThePauseAfterASlowCheckWithinLimits() {
        var retention = SandboxRetention.DEFAULT;
        var day = Duration.ofDays(1);

        assertThat(retention.pauseAfter(Duration.ofMillis(5), day)).hasSeconds(60);
        assertThat(retention.pauseAfter(Duration.ofSeconds(3), day)).hasSeconds(300);
        assertThat(retention.pauseAfter(Duration.ofHours(1), day)).hasSeconds(600);
        assertThat(retention.pauseAfter(Duration.ofHours(1), Duration.ofHours(2)))
                .hasSeconds(72);
        assertThat(retention.pauseAfter(Duration.ofHours(1), Duration.ZERO)).hasSeconds(60);
    }

    @Test
    void shouldKeepNoOldSandboxOnAFullDisk() {
        assertThat(SandboxRetention.DEFAULT.allowed(0.95)).isZero();
        assertThat(SandboxRetention.DEFAULT.allowed(0)).isBetween(Duration.ofDays(6), Duration.ofDays(7));
    }
}
