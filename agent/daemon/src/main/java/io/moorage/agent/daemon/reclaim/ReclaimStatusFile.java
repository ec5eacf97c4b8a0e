package io.moorage.agent.daemon.reclaim;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The file in which a running agent keeps why reclaim is off, so that {@code moor doctor} needs no master for it. */
public final class ReclaimStatusFile {
    private static final String NAME = "reclaim-off.txt";

    private ReclaimStatusFile() {}

    /** Returns why reclaim is off; empty if it is on or this user cannot read the file. */
    public static Optional<String> offReason(Path agentData) {
        try {
            return Optional.of(Files.readString(agentData.resolve(NAME)).strip())
                    .filter(reason -> !reason.isEmpty());
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    static void write(Path agentData, Optional<String> offReason) throws IOException {
        if (offReason.isPresent()) {
            Files.write(agentData.resolve(NAME), (offReason.get() + "\n").getBytes(StandardCharsets.UTF_8));
        } else {
            Files.deleteIfExists(agentData.resolve(NAME));
        }
    }
}
