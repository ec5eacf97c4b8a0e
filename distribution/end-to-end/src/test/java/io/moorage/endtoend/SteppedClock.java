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

    SteppedClock(Path file) throws IOException, InterruptedException {
        this.file = file;
        library = CabledHosts.run("sh", "-c", "ls /usr/lib/*/faketime/libfaketimeMT.so.1")
                .strip();
        setDaysAhead(0);
    }

    /** Processes see the step within a second, but not at the same moment. */
    void setDaysAhead(int days) throws IOException {
        var next = Files.writeString(file.resolveSibling("clock.next"), "+" + days + "d\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    Map<String, String> environment() {
        return Map.of(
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
