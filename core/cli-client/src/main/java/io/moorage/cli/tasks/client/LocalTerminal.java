package io.moorage.cli.tasks.client;

import io.moorage.api.TerminalSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/** The terminal on this process's standard input, controlled through stty(1). */
public final class LocalTerminal {
    private final String settings;

    private LocalTerminal(String settings) {
        this.settings = settings;
    }

    /** Returns the terminal; empty if standard input is not one. */
    public static Optional<LocalTerminal> find() {
        return stty("-g").map(LocalTerminal::new);
    }

    public Optional<TerminalSize> size() {
        return stty("size")
                .filter(text -> text.matches("\\d+ \\d+"))
                .map(text -> text.split(" ", -1))
                .map(parts -> new TerminalSize(Integer.parseInt(parts[0]), Integer.parseInt(parts[1])));
    }

    /** Passes every key through, including Ctrl-C, until {@link #restore} or the exit of this process. */
    public void enterRawMode() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::restore));
        var unused = stty("raw", "-echo", "-iexten");
    }

    public void restore() {
        var unused = stty(settings);
    }

    private static Optional<String> stty(String... arguments) {
        try {
            var process = new ProcessBuilder(Stream.concat(Stream.of("stty"), Stream.of(arguments))
                            .toList())
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
    }
}
