package io.moorage.server.up;

import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The agents that the node provider {@code local} has started for a cluster. Its README describes the files. */
record LocalMachines(List<Path> dataDirectories) {
    static final String DIRECTORY = "machines";
    static final String DATA_NAME = "_[0-9a-f]{8}";

    static LocalMachines of(UpFiles files) throws IOException {
        var link = files.masterData().resolve(DIRECTORY);
        if (!Files.isDirectory(link)) {
            return new LocalMachines(List.of());
        }
        var directory = link.toRealPath();
        try (var entries = Files.list(directory)) {
            var data = entries.filter(entry -> entry.getFileName().toString().matches(DATA_NAME));
            return new LocalMachines(data.toList());
        }
    }

    List<Path> agentDirectories() {
        return dataDirectories.stream().map(data -> data.resolve("agent")).toList();
    }

    /** Stops the agents, but not their tasks. */
    void stopAgents() throws InterruptedException {
        var agents = new ArrayList<ProcessHandle>();
        for (var data : dataDirectories) {
            agent(data).ifPresent(agents::add);
        }
        agents.forEach(ProcessHandle::destroy);
        for (var agent : agents) {
            Down.stop(agent);
        }
    }

    /** Deletes the agents' data. The provider then reports the machines as terminated. */
    void delete() throws IOException {
        for (var data : dataDirectories) {
            DiskFiles.deleteTree(data);
        }
    }

    /** Checks the command line, because another process may have the pid by now. */
    private static Optional<ProcessHandle> agent(Path data) {
        try {
            long pid = Long.parseLong(Files.readString(data.resolve("process")).split(" ", 2)[0]);
            var commandLine =
                    new String(Files.readAllBytes(Path.of("/proc/" + pid + "/cmdline")), StandardCharsets.UTF_8);
            return commandLine.contains("--data=" + data.resolve("agent")) ? ProcessHandle.of(pid) : Optional.empty();
        } catch (IOException | NumberFormatException notRunning) {
            return Optional.empty();
        }
    }
}
