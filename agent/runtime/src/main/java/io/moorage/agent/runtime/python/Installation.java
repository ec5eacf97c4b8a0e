package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.fetch.ExtractionLimit;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** One run of an {@link InstallContainer}. */
final class Installation {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration READ_MAX = Duration.ofSeconds(5);
    private static final int EXCERPT_BYTES_MAX = 4096;

    /** uv's first error names the package, and a compiler may print many lines after it. */
    private static final String EXCERPT = """
            { head -n -9 "$0" | grep -a -m 1 '^error'; tail -n 9 "$0"; } | cut -b 1-400
            """;

    private final ContainerConfig container;
    private final Optional<HostUser> user;
    private final CompletableFuture<ContainerEvent> outcome = new CompletableFuture<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    Installation(ContainerConfig container, Optional<HostUser> user) {
        this.container = container;
        this.user = user;
    }

    /** Receives the container's events, on any thread. */
    void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Exited || event instanceof ContainerEvent.Failed) {
            outcome.complete(event);
            ended.countDown();
        }
    }

    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Waits until the installation has succeeded. It may still be running after an exception. */
    void awaitSuccess() throws IOException, InterruptedException {
        var disk = Path.of(container.sandbox()).resolveSibling("").toFile();
        var space = new ExtractionLimit(disk::getUsableSpace, container.task().resources());
        while (!awaitEnd(POLL)) {
            if (space.exceeded()) {
                throw failure("the agent's disk is nearly full. Free space there, or remove packages.");
            }
        }
        if (outcome.join() instanceof ContainerEvent.Failed failed) {
            throw new IOException(failed.sentence());
        }
        if (outcome.join() instanceof ContainerEvent.Exited exited
                && !exited.exit().equals(new ExitStatus.Exited(0))) {
            throw failure(
                    exited.exit() instanceof ExitStatus.Exited
                            ? "uv failed."
                            : "it runs within the task's limits, and was stopped. " + exited.message());
        }
    }

    private IOException failure(String cause) throws IOException, InterruptedException {
        var lines = lastLines();
        return new IOException(lines.isEmpty() ? cause : cause + " Its last lines:\n" + String.join("\n", lines));
    }

    /** The user controls the file, so it is read with the user's rights. */
    private List<String> lastLines() throws IOException, InterruptedException {
        var command = List.of("/bin/sh", "-c", EXCERPT, container.sandbox() + "/stderr");
        var process = user.map(one -> one.process(command))
                .orElseGet(() -> new ProcessBuilder(command))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var out = process.getInputStream()) {
            process.waitFor(READ_MAX.toNanos(), TimeUnit.NANOSECONDS);
            return new String(out.readNBytes(Math.min(out.available(), EXCERPT_BYTES_MAX)), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.replaceAll("\\p{Cc}", " "))
                    .toList();
        } finally {
            process.destroyForcibly();
        }
    }
}
