package io.moorage.agent.daemon.volumes.guard;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The end of a copy's lease, for the agent's next run. A reboot voids it, so it is never synced. It is overwritten in place,
 * which works on a full disk.
 *
 * @param run the run of the agent whose watchdog enforces the lease
 */
record LeaseFile(String bootId, String run, Duration until) {
    private static final String NAME = "lease";
    private static final Pattern LINE = Pattern.compile("1 (\\S*) (\\S+) (\\d{18})\n");

    static Optional<LeaseFile> read(Path directory) {
        var line = LINE.matcher(Proc.read(directory.resolve(NAME)));
        return line.lookingAt()
                ? Optional.of(
                        new LeaseFile(line.group(1), line.group(2), Duration.ofMillis(Long.parseLong(line.group(3)))))
                : Optional.empty();
    }

    void write(Path directory) throws IOException {
        try (var file = new RandomAccessFile(directory.resolve(NAME).toFile(), "rw")) {
            file.writeBytes(String.format(Locale.ROOT, "1 %s %s %018d\n", bootId, run, until.toMillis()));
        }
    }
}
