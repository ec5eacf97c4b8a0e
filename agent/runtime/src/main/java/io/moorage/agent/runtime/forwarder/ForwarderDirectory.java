package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The files through which an agent and its forwarder communicate. Only root may enter the directory. */
public record ForwarderDirectory(Path path) {
    /** Returns the directory of the agent with this data directory. */
    public static ForwarderDirectory of(Path agentData) {
        return new ForwarderDirectory(agentData.resolve("names").toAbsolutePath());
    }

    /** Has a properties file for each task. The forwarder reads only the property {@code pid}. */
    public Path tasks() {
        return path.resolve("tasks");
    }

    Path table() {
        return path.resolve("table");
    }

    /** A connection makes the forwarder read the table. It responds with an error message, or with {@code ok}. */
    Path socket() {
        return path.resolve("reload.sock");
    }

    /** The forwarder responds to a connection with the instances that are busy, one on each line. */
    Path busySocket() {
        return path.resolve("busy.sock");
    }

    /** The forwarder responds to a connection with the next {@link ConnectionCount}s, when they are due. */
    Path countsSocket() {
        return path.resolve("counts.sock");
    }

    /** The forwarder responds to a connection with the {@link UsedAddresses}, one on each line, when a report is due. */
    Path usedSocket() {
        return path.resolve("used.sock");
    }

    Path pidFile() {
        return path.resolve("forwarder.pid");
    }

    Path log() {
        return path.resolve("forwarder.log");
    }

    /** Replaces a file atomically. It is not synced, because no task survives a reboot. */
    public static void replace(Path file, String text) throws IOException {
        var draft = file.resolveSibling(file.getFileName() + ".new");
        Files.move(Files.writeString(draft, text), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
