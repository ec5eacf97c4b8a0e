package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.transport.DockerHttpClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One {@code docker load}. The request has a thread of its own, so that the caller can report progress and notice a stall. */
final class ImageLoad {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LOADED = Pattern.compile("Loaded image.*(sha256:[0-9a-f]{64})");

    /** The engine did not accept a complete and verified archive. */
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        RejectedException(String cause) {
            super("Docker rejected it (%s)".formatted(cause.strip()));
        }
    }

    private final DockerEngine engine;
    private final LoadArchive archive;
    private final AtomicLong messages = new AtomicLong();

    ImageLoad(DockerEngine engine, LoadArchive archive) {
        this.engine = engine;
        this.archive = archive;
    }

    /** Returns the image's ID if the engine reports it. Blocks; an interrupt cancels the load. */
    Optional<String> run(Duration stallTimeout, Consumer<String> progress)
            throws IOException, EngineUnavailableException, InterruptedException {
        var request = new FutureTask<>(this::send);
        Thread.ofPlatform().daemon().name("docker-load").start(request);
        try {
            long seen = -1;
            long seenNanos = System.nanoTime();
            while (true) {
                try {
                    return request.get(POLL.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException running) {
                    long now = archive.sentBytes() + messages.get();
                    seenNanos = now == seen ? seenNanos : System.nanoTime();
                    seen = now;
                    if (System.nanoTime() - seenNanos > stallTimeout.toNanos()) {
                        throw new IOException(
                                "no progress for %d s, the agent's --pull-stall-timeout"
                                        .formatted(stallTimeout.toSeconds()),
                                running);
                    }
                    progress.accept(
                            archive.sentBytes() < archive.totalBytes()
                                    ? "%d of %d MiB"
                                            .formatted(
                                                    archive.sentBytes() >> 20,
                                                    Math.ceilDiv(archive.totalBytes(), 1 << 20))
                                    : "unpacking");
                }
            }
        } catch (ExecutionException e) {
            if (archive.failure().isPresent()) {
                throw archive.failure().get();
            }
            if (e.getCause() instanceof RejectedException rejected) {
                throw rejected;
            }
            if (archive.sentBytes() == 0) {
                throw new EngineUnavailableException(String.valueOf(e.getMessage()), e);
            }
            // The engine closes the connection if it cannot write the archive to its disk.
            throw new IOException(
                    "Docker closed the connection. Check that it runs, and whether there is no space left on device of its data",
                    e);
        } finally {
            request.cancel(true);
        }
    }

    private Optional<String> send() throws IOException {
        var request = DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.POST)
                .path("/images/load?quiet=0")
                .putHeader("Content-Type", "application/x-tar")
                .body(archive)
                .build();
        try (archive;
                var response = engine.execute(request)) {
            boolean accepted = response.getStatusCode() / 100 == 2;
            var id = Optional.<String>empty();
            var items = JSON.readerFor(JsonNode.class).<JsonNode>readValues(response.getBody());
            while (items.hasNextValue()) {
                var item = items.nextValue();
                messages.incrementAndGet();
                if (!accepted || item.has("errorDetail") || item.has("error")) {
                    throw new RejectedException(item.at("/errorDetail/message")
                            .asText(item.path(accepted ? "error" : "message").asText()));
                }
                var loaded = LOADED.matcher(item.path("stream").asText());
                id = loaded.find() ? Optional.of(loaded.group(1)) : id;
            }
            if (!accepted) {
                throw new RejectedException("status " + response.getStatusCode());
            }
            return id;
        }
    }
}
