package io.moorage.cli.text;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies a task's file to standard output. A terminal gets text and colors, but no other control sequence; a pipe gets every byte. */
public final class TerminalText {
    private TerminalText() {}

    public static void copy(InputStream in, PrintStream out) throws IOException {
        if (showsOutput()) {
            var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                out.println(ControlCharacters.escapeExceptStyles(line));
            }
        } else {
            in.transferTo(out);
        }
    }

    /** Returns whether this process's standard output is a terminal. */
    public static boolean showsOutput() {
        return isTerminal(1);
    }

    static boolean showsErrors() {
        return isTerminal(2);
    }

    /** Returns whether this process's standard input is a terminal. */
    public static boolean readsKeyboard() {
        return isTerminal(0);
    }

    private static boolean isTerminal(int descriptor) {
        if (System.getProperty("os.name").startsWith("Windows")) {
            return hasConsole();
        }
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString()
                    .matches("/dev/(pts/|tty|console).*");
        } catch (IOException notLinux) {
            try {
                var test = new ProcessBuilder("test", "-t", String.valueOf(descriptor)).inheritIO();
                return test.start().onExit().join().exitValue() == 0;
            } catch (IOException notInstalled) {
                return hasConsole();
            }
        }
    }

    /** Returns whether both input and output are a terminal. Since Java 22, a console can exist without one. */
    @SuppressWarnings("SystemConsoleNull") // On Java 21, it is null without a terminal.
    private static boolean hasConsole() {
        var console = System.console();
        try {
            return console != null
                    && (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException java21) {
            return true;
        }
    }
}
