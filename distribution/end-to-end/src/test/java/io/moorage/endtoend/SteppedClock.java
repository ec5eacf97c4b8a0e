package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** A wall clock for the processes that preload libfaketime. The machine's clock and monotonic time do not change. */
final class SteppedClock {
    private final Path file;
    private final String library;
    private final String sharedId;

    SteppedClock(Path file) throws IOException, InterruptedException {
        this.file = file;
        library = CabledHosts.run("sh", "-c", "ls /usr/lib/*/faketime/libfaketimeMT.so.1")
                .strip();
        setDaysAhead(0);
        // Each command would leave a semaphore named after its process ID, which breaks a later process with that ID.
        // All commands share the one that this shell leaves.
        sharedId = CabledHosts.run("env", "LD_PRELOAD=" + library, "sh", "-c", "echo $$; exec true")
                .strip();
    }

    /** Processes see the step within a second, but not at the same moment. */
    void setDaysAhead(int days) throws IOException {
        var next = Files.writeString(file.resolveSibling("clock.next"), "+" + days + "d\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void close() throws IOException {
        Files.deleteIfExists(Path.of("/dev/shm/sem.faketime_sem_" + sharedId));
        Files.deleteIfExists(Path.of("/dev/shm/faketime_shm_" + sharedId));
    }

    Map<String, String> environment() {
        return Map.of(
                "FAKETIME_SHARED",
                "/faketime_sem_%1$s /faketime_shm_%1$s".formatted(sharedId),
                "NO_FAKE_STAT",
                "1",
                "LD_PRELOAD",
                library,
                "FAKETIME_TIMESTAMP_FILE",
                file.toString(),
                "FAKETIME_CACHE_DURATION",
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }
}
