package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The masters that a recent command waited for in vain, in {@code ~/.moor/silent-masters}. Later commands try them last. The
 * file is a cache, so errors in reading or writing it are ignored.
 */
record SilentMasters(Invocation invocation) {
    /** Bounds the time for which a command can miss that the address now belongs to another cluster. */
    static final Duration MEMORY = Duration.ofMinutes(10);

    private static final String TITLE = "moorage-silent-masters 1";

    /** Returns whether no server responded. A refused connection does not count, because trying it again costs nothing. */
    static boolean isSilence(@Nullable Throwable cause) {
        return cause instanceof SocketTimeoutException
                || cause instanceof UnknownHostException
                || (cause instanceof SocketException && !(cause instanceof ConnectException));
    }

    /** Returns the addresses as {@code HOST:PORT}. */
    Set<String> addresses() {
        return read().keySet();
    }

    void record(MasterAddress address, boolean silent) {
        var since = read();
        if (silent) {
            since.put(address.authority(), invocation.clock().instant().getEpochSecond());
            write(since);
        } else if (since.remove(address.authority()) != null) {
            write(since);
        }
    }

    private Map<String, Long> read() {
        var since = new TreeMap<String, Long>();
        try {
            List<String> lines = Files.exists(file()) ? Files.readAllLines(file()) : List.of();
            long now = invocation.clock().instant().getEpochSecond();
            if (lines.indexOf(TITLE) == 0) {
                for (var line : lines.subList(1, lines.size())) {
                    var words = line.split(" ", 2);
                    long at = Long.parseLong(words[0]);
                    if (words.length == 2 && at <= now && at > now - MEMORY.toSeconds()) {
                        since.put(words[1], at);
                    }
                }
            }
        } catch (IOException | NumberFormatException damaged) {
            since.clear();
        }
        return since;
    }

    private void write(Map<String, Long> since) {
        var lines = new ArrayList<>(List.of(TITLE));
        since.forEach((address, at) -> lines.add(at + " " + address));
        try {
            Files.createDirectories(invocation.moorHome());
            var fresh = Files.write(Files.createTempFile(invocation.moorHome(), "silent-masters", ".new"), lines);
            DiskFiles.replaceWith(fresh, file());
        } catch (IOException readOnlyHome) {
            // The next command waits for the same master.
        }
    }

    private Path file() {
        return invocation.moorHome().resolve("silent-masters");
    }
}
