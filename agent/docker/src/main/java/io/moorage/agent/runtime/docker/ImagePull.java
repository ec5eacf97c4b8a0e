package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.transport.DockerHttpClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One pull request to the engine, on a thread of its own. The engine abandons a pull when its connection closes. The
 * client library's pull command cannot close it before the first response. Thread-safe.
 */
final class ImagePull {
    private static final ObjectMapper JSON = DockerClientConfig.getDefaultObjectMapper();

    /** A silent registry must not delay a task whose image is present for long. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    private final PullProgress progress;
    private final Thread thread;
    private final CountDownLatch done = new CountDownLatch(1);
    private final AtomicReference<@Nullable String> error = new AtomicReference<>();
    private volatile DockerHttpClient.@Nullable Response response;

    ImagePull(DockerEngine engine, String image, Optional<AuthConfig> credentials, PullProgress progress) {
        this.progress = progress;
        thread = Thread.ofPlatform().daemon().name("docker-pull").unstarted(() -> run(engine, image, credentials));
    }

    void start() {
        thread.start();
    }

    PullProgress progress() {
        return progress;
    }

    /** Returns whether the pull has succeeded, failed or been cancelled. */
    boolean await(Duration time) throws InterruptedException {
        return done.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    boolean isDone() {
        return done.getCount() == 0;
    }

    /** Returns why a finished pull failed. */
    Optional<String> error() {
        return Optional.ofNullable(error.get());
    }

    /** Fails the pull, unless it has finished. */
    void cancel(String reason) {
        if (!isDone()) {
            error.compareAndSet(null, reason);
            done.countDown();
            thread.interrupt();
            // An interrupt does not close a TCP connection.
            var open = response;
            if (open != null) {
                Thread.startVirtualThread(open::close);
            }
        }
    }

    private void run(DockerEngine engine, String image, Optional<AuthConfig> credentials) {
        try (var opened = engine.execute(request(image, credentials))) {
            response = opened;
            if (!isDone()) {
                read(opened);
            }
        } catch (IOException | RuntimeException e) {
            error.compareAndSet(null, String.valueOf(e.getMessage()).strip());
        } finally {
            done.countDown();
        }
    }

    private void read(DockerHttpClient.Response opened) throws IOException {
        boolean accepted = opened.getStatusCode() / 100 == 2;
        var items = JSON.readerFor(JsonNode.class).<JsonNode>readValues(opened.getBody());
        while (items.hasNextValue()) {
            var item = items.nextValue();
            var problem = accepted ? item.at("/errorDetail/message") : item.path("message");
            if (problem.isTextual() || item.has("error")) {
                throw new IOException(problem.asText(item.path("error").asText()));
            }
            progress.record(
                    item.path("id").asText(""),
                    item.path("status").asText(""),
                    item.at("/progressDetail/current").asLong(),
                    item.at("/progressDetail/total").asLong());
        }
        if (!accepted) {
            throw new IOException("Docker responded with status " + opened.getStatusCode());
        }
    }

    private static DockerHttpClient.Request request(String image, Optional<AuthConfig> credentials) throws IOException {
        var request = DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.POST)
                .path("/images/create?fromImage=" + URLEncoder.encode(withTag(image), StandardCharsets.UTF_8));
        return withLogin(request, credentials);
    }

    /** Asks the registry, through the engine, for an image's manifest. Returns why that failed. */
    static Optional<String> checkAccess(DockerEngine engine, String image, Optional<AuthConfig> credentials)
            throws EngineUnavailableException {
        var request = DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.GET)
                .path("/distribution/" + image + "/json");
        return engine.call(docker -> {
            try (var response = engine.execute(withLogin(request, credentials))) {
                return response.getStatusCode() == 200
                        ? Optional.empty()
                        : Optional.of(JSON.readTree(response.getBody())
                                .path("message")
                                .asText()
                                .strip());
            } catch (IOException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Asks the registry, through the engine, for the digest of a name. Returns empty if it rejects the request. */
    static Optional<String> digestInRegistry(DockerEngine engine, String image, Optional<AuthConfig> credentials)
            throws EngineUnavailableException {
        var request = DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.GET)
                .path("/distribution/" + withTag(image) + "/json");
        return engine.call(LOOKUP_TIMEOUT, docker -> {
            try (var response = engine.execute(withLogin(request, credentials))) {
                return response.getStatusCode() == 200
                        ? Optional.ofNullable(JSON.readTree(response.getBody())
                                .at("/Descriptor/digest")
                                .textValue())
                        : Optional.empty();
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    private static DockerHttpClient.Request withLogin(
            DockerHttpClient.Request.Builder request, Optional<AuthConfig> credentials) throws IOException {
        if (credentials.isPresent()) {
            request.putHeader(
                    "X-Registry-Auth",
                    Base64.getUrlEncoder().encodeToString(JSON.writeValueAsBytes(credentials.get())));
        }
        return request.build();
    }

    /** Without a tag, the engine would pull every tag. */
    static String withTag(String image) {
        var last = image.substring(image.lastIndexOf('/') + 1);
        return last.contains(":") || last.contains("@") ? image : image + ":latest";
    }
}
