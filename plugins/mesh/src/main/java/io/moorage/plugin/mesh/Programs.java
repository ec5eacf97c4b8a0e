package io.moorage.plugin.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the host's programs, without a shell. */
final class Programs {
    private static final int TIMEOUT_SECONDS = 20;

    private Programs() {}

    static String run(String... command) throws IOException {
        return run(List.of(command), "");
    }

    /** Returns the output of a program that must succeed. Another thread serves the pipes, which ignore timeouts. */
    static String run(List<String> command, String input) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var result = new FutureTask<>(() -> exchange(command.getFirst(), process, input));
        Thread.ofPlatform().name("mesh-program").daemon().start(result);
        try {
            return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (TimeoutException e) {
            throw new IOException(command.getFirst() + " did not finish", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(command.getFirst() + " was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String exchange(String name, Process process, String text) throws IOException, InterruptedException {
        try (var input = process.getOutputStream()) {
            input.write(text.getBytes(UTF_8));
        } catch (IOException exited) {
            // The exit code and the output give the cause.
        }
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(
                    name + " failed: " + output.lines().findFirst().orElse("no output"));
        }
        return output;
    }
}
