package io.moorage.plugin.firewall;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs nft(8). A fake replaces it in tests. */
interface Nftables {
    int TIMEOUT_SECONDS = 10;

    /** Runs a script and returns its output. The prefix is empty, or a command that enters another namespace. */
    String run(List<String> prefix, String script) throws IOException;

    /** Uses files, because a thread that is blocked on a pipe ignores timeouts and interrupts. */
    static String execute(List<String> prefix, String script) throws IOException {
        var input = Files.writeString(Files.createTempFile("moorage-firewall", ".nft"), script);
        var output = Files.createTempFile("moorage-firewall", ".log");
        try {
            var command = Stream.concat(prefix.stream(), Stream.of("nft", "--terse", "--file", input.toString()));
            return await(
                    new ProcessBuilder(command.toList())
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start(),
                    output);
        } finally {
            Files.delete(input);
            Files.delete(output);
        }
    }

    private static String await(Process process, Path output) throws IOException {
        try {
            if (process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                var text = Files.readString(output);
                if (process.exitValue() != 0) {
                    throw new IOException(
                            "nft failed: " + text.lines().findFirst().orElse("no output"));
                }
                return text;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        throw new IOException("nft did not finish");
    }
}
