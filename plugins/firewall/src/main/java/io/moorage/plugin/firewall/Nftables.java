package io.moorage.plugin.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs nft(8). A fake replaces it in tests. */
interface Nftables {
    int TIMEOUT_SECONDS = 10;

    /** Runs a script and returns its output. The prefix is empty, or a command that enters another namespace. */
    String run(List<String> prefix, String script) throws IOException;

    /**
     * Uses no files, because any task can fill a disk, and a failure kills the protected tasks. Another thread serves the
     * pipes, because a thread that is blocked on one ignores timeouts and interrupts.
     */
    static String execute(List<String> prefix, String script) throws IOException {
        var command = Stream.concat(prefix.stream(), Stream.of("nft", "--terse", "--file", "-"));
        var process =
                new ProcessBuilder(command.toList()).redirectErrorStream(true).start();
        var result = new FutureTask<>(() -> exchange(process, script));
        Thread.ofPlatform().name("firewall-nft").daemon().start(result);
        try {
            return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (TimeoutException e) {
            throw new IOException("nft did not finish", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("nft did not finish", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String exchange(Process process, String script) throws IOException, InterruptedException {
        try (var input = process.getOutputStream()) {
            input.write(script.getBytes(UTF_8));
        } catch (IOException exited) {
            // The exit code and the output give the cause.
        }
        var text = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("nft failed: " + text.lines().findFirst().orElse("no output"));
        }
        return text;
    }
}
