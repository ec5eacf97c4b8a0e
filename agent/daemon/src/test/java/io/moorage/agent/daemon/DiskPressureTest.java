package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.daemon.disk.DiskCache;
import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.RuntimeStatus;
import io.moorage.endpoints.Inodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskPressureTest {
    private static final long BYTES = 2L << 30;

    @Test
    void shouldCountInodesAndStartingTasks() {
        assertThat(withFreeInodes(150).hasRoomFor(5)).isTrue();
        assertThat(withFreeInodes(150).hasRoomFor(6)).isFalse();
        assertThat(withFreeInodes(250).usage()).isEqualTo(0.75);
        assertThat(new DiskSpace(BYTES, BYTES, Inodes.UNLIMITED).hasRoomFor(1000))
                .isTrue();
    }

    @Test
    void shouldReadTheSameInodesAsStat(@TempDir Path directory) {
        assertThat(DiskSpace.read(directory).inodes().total())
                .isEqualTo(Inodes.read(directory).total());
    }

    @Test
    void shouldWarnThenWithdrawRuntimesThenRecover() {
        var reports = new ArrayList<RuntimeStatus>();
        var warning = new DiskWarning(reports::addAll);
        var healthy = new RuntimeStatus(RuntimeStatus.PROCESS, true, "");
        warning.runtimesChanged(List.of(healthy));

        for (int free : List.of(500, 99, 98, 3)) {
            warning.diskChanged(withFreeInodes(free), Optional.empty());
        }
        warning.clear();

        assertThat(reports).extracting(RuntimeStatus::available).containsExactly(true, true, false, true);
        assertThat(reports.get(1).warning()).contains("few free inodes");
        assertThat(reports.getLast()).isEqualTo(healthy);
    }

    @Test
    void shouldDeleteCachedFilesOnlyUntilThereIsRoom(@TempDir Path directory) throws Exception {
        var space = DiskSpace.read(directory);
        assumeTrue(
                space.hasRoomFor(0) && !space.hasRoomFor(50_000_000),
                "the disk is full, or its inodes are unlimited or too many to run short of");
        var cached = new AtomicInteger(5);
        try (var old =
                new OldSandboxes(directory, SandboxRetention.DEFAULT, () -> AgentImage.EMPTY, InstantSource.system())) {
            var relief = new DiskRelief(
                    directory,
                    old,
                    new HostDisk() {
                        @Override
                        public List<DiskCache> caches() {
                            return List.of(new DiskCache(() -> 0, disk -> cached.decrementAndGet() >= 0));
                        }
                    },
                    false);

            assertThat(relief.free(() -> cached.get() > 3 ? 50_000_000 : 0)).isTrue();
        }

        assertThat(cached).hasValue(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRemoveCachesBeforeAllSandboxesExpireOnlyOnAManagedDisk(boolean managed, @TempDir Path directory)
            throws IOException {
        var sandbox = finishedSandbox(directory, 1);
        var percent = new AtomicInteger(95);
        var host = new HostDisk() {
            @Override
            public List<DiskCache> caches() {
                return List.of(new DiskCache(() -> 0, disk -> percent.addAndGet(-10) > 0));
            }
        };
        try (var old =
                new OldSandboxes(directory, SandboxRetention.DEFAULT, () -> AgentImage.EMPTY, InstantSource.system())) {
            var unused = new DiskRelief(directory, old, host, managed);
            old.check(() -> percent.get() / 100.0, System::nanoTime);
        }

        assertThat(Files.exists(sandbox)).isEqualTo(managed);
        assertThat(percent).hasValue(managed ? 75 : 95);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldDeleteOnlyWhatTheStartNeedsFromAFullManagedDisk(boolean managed, @TempDir Path data) throws IOException {
        Files.createDirectory(data.resolve("journal"));
        var older = finishedSandbox(data.resolve("work"), 2);
        var newer = finishedSandbox(data.resolve("work"), 1);

        DiskRelief.beforeStart(
                data,
                data.resolve("work"),
                managed,
                () -> new DiskSpace(BYTES, Files.exists(older) ? 0 : 150L << 20, Inodes.UNLIMITED));

        assertThat(older).doesNotExist();
        assertThat(Files.exists(newer)).isEqualTo(managed);
    }

    private static Path finishedSandbox(Path workDirectory, int hoursAgo) throws IOException {
        var run = Files.createDirectories(
                workDirectory.resolve("slaves/a/frameworks/f/executors/t/runs/" + UUID.randomUUID()));
        Files.setLastModifiedTime(
                Files.createFile(Path.of(run + OldSandboxes.OVER)),
                FileTime.from(Instant.now().minus(Duration.ofHours(hoursAgo))));
        return run;
    }

    private static DiskSpace withFreeInodes(long free) {
        return new DiskSpace(BYTES, BYTES, new Inodes(1000, free));
    }
}
