package io.moorage.enginetests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A listening TCP socket.
 *
 * @param command the command line of its process
 */
record Listener(String host, int port, String command) {
    private static final Pattern LINE =
            Pattern.compile("LISTEN +\\d+ +\\d+ +\\[?(?:::ffff:)?([^\\s\\]]+)]?:(\\d+) .*?pid=(\\d+)");

    /** Parses a line of {@code ss -Hltnp}. Returns empty if the process has exited. */
    static Optional<Listener> parse(String line) {
        var fields = LINE.matcher(line);
        if (!fields.find()) {
            if (line.contains("pid=")) {
                throw new IllegalArgumentException("Cannot parse the socket '%s'.".formatted(line));
            }
            return Optional.empty();
        }
        try {
            var command = new String(Files.readAllBytes(Path.of("/proc", fields.group(3), "cmdline")), UTF_8);
            return Optional.of(new Listener(
                            fields.group(1),
                            Integer.parseInt(fields.group(2)),
                            command.replace('\0', ' ').strip()))
                    .filter(listener -> !listener.command().isEmpty());
        } catch (IOException exited) {
            return Optional.empty();
        }
    }

    boolean loopback() {
        return host.equals("127.0.0.1") || host.equals("::1");
    }
}
