package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientConfigDelegate;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way to a Docker engine. Its answers are those of the engine, {@link DockerException} among them; everything else, and no answer in
 * time, is {@link EngineUnavailableException}. May be used from any thread.
 */
public final class DockerEngine implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DockerEngine.class);

    /** More than open streams, one per running container, and short calls together; each waits for a free one otherwise. */
    private static final int CONNECTIONS_MAX = 2 * DockerContainerizer.CONTAINERS_MAX + 64;

    private static final Duration CONNECT_MAX = Duration.ofSeconds(5);

    /** The request is too slow for every launch, and an operator may reconfigure the engine. */
    private static final Duration INFO_KEPT = Duration.ofMinutes(1);

    private static final ObjectMapper JSON = new ObjectMapper();

    private record KnownInfo(JsonNode info, long atNanos) {}

    private volatile @Nullable KnownInfo knownInfo;
    private volatile UnaryOperator<String> references = UnaryOperator.identity();
    private final Map<String, String> substitutes = new ConcurrentHashMap<>();
    private final DockerHttpClient http;
    private final DockerClient client;
    private final URI address;
    private final boolean tls;
    private final Duration callDeadline;
    private final ScheduledThreadPoolExecutor watchdog;

    DockerEngine(Optional<String> host, Duration callDeadline) {
        this.callDeadline = callDeadline;
        var builder = DefaultDockerClientConfig.createDefaultConfigBuilder();
        host.ifPresent(builder::withDockerHost);
        var config = builder.build();
        address = config.getDockerHost();
        tls = config.getSSLConfig() != null;
        http = new CustomNames(new EndpointMacAddress(new ZerodepDockerHttpClient.Builder()
                .dockerHost(config.getDockerHost())
                .sslConfig(config.getSSLConfig())
                .maxConnections(CONNECTIONS_MAX)
                .connectionTimeout(CONNECT_MAX)
                .build()));
        client = DockerClientImpl.getInstance(
                new DockerClientConfigDelegate(config) {
                    // The default rejects valid image names and caches credentials. Each pull supplies its own.
                    @Override
                    public @Nullable AuthConfig effectiveAuthConfig(String image) {
                        return null;
                    }
                },
                http);
        watchdog = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("docker-call-watchdog").factory());
        watchdog.setRemoveOnCancelPolicy(true);
    }

    /** What {@link #probe} found. */
    public sealed interface Probe {
        /** An engine answers. */
        record Present(String version) implements Probe {}

        /** None does; the sentence says what was tried and what to do. */
        record Absent(String sentence) implements Probe {}
    }

    /** Whether the engine of this host answers in time: the one of DOCKER_HOST, else of the usual socket. */
    public static Probe probe(Duration deadline) {
        return probe(Optional.empty(), deadline);
    }

    /** Whether the engine at an address answers in time. Blocks for no longer. */
    public static Probe probe(Optional<String> host, Duration deadline) {
        var found = new AtomicReference<Probe>(
                new Probe.Absent(absent("no response within %d ms".formatted(deadline.toMillis()))));
        var thread = Thread.ofPlatform().daemon().name("docker-probe").start(() -> {
            try (var engine = new DockerEngine(host, deadline)) {
                found.set(new Probe.Present(
                        engine.call(docker -> docker.versionCmd().exec().getVersion())));
            } catch (EngineUnavailableException | RuntimeException e) {
                found.set(new Probe.Absent(absent(reason(e))));
            }
        });
        try {
            thread.join(deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Objects.requireNonNull(found.get());
    }

    private static String absent(String why) {
        return "Cannot reach a Docker engine (%s). To run tasks with an image, start Docker and give the agent's user access to its socket, or set DOCKER_HOST to its address."
                .formatted(why);
    }

    void findImagesWith(UnaryOperator<String> source) {
        references = source;
    }

    /** Returns the name under which the engine knows a task's image. For a stored image, that is its ID. */
    String reference(String image) {
        return substitutes.getOrDefault(image, references.apply(image));
    }

    /** Sets or removes the ID of the image that stands for a pinned name. */
    void substitute(String image, Optional<String> id) {
        id.ifPresentOrElse(local -> substitutes.put(image, local), () -> substitutes.remove(image));
    }

    /** Returns the address for a plain connection. */
    URI address() throws IOException {
        if (tls) {
            throw new IOException("exec does not support a Docker engine behind TLS");
        }
        return address;
    }

    /** Returns whether the engine listens on a Unix socket. */
    boolean local() {
        return "unix".equals(address.getScheme());
    }

    /** Returns a recent response to {@code /info}; a missing node if a proxy or an authorization plugin denies it. */
    JsonNode info() throws EngineUnavailableException {
        var known = knownInfo;
        if (known == null || System.nanoTime() - known.atNanos() > INFO_KEPT.toNanos()) {
            known = new KnownInfo(json("/info"), System.nanoTime());
            knownInfo = known;
        }
        return known.info();
    }

    /** Drops the cached response, because a restarted engine may have another cgroup driver. */
    void forgetInfo() {
        knownInfo = null;
    }

    /** Returns the response to a short GET request, or a missing node if its status is not 200. */
    JsonNode json(String path) throws EngineUnavailableException {
        return json(callDeadline, path);
    }

    JsonNode json(Duration deadline, String path) throws EngineUnavailableException {
        return call(deadline, docker -> requestJson(path));
    }

    private JsonNode requestJson(String path) {
        try (var response = get(path)) {
            return response.getStatusCode() == 200
                    ? JSON.readTree(response.getBody().readAllBytes())
                    : JSON.missingNode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For streams, which end when they end. */
    DockerClient streams() {
        return client;
    }

    /** The bare answer to a GET, which the caller closes. */
    DockerHttpClient.Response get(String path) {
        return http.execute(DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.GET)
                .path(path)
                .build());
    }

    /** Sends a request without a deadline. The caller closes the response. */
    DockerHttpClient.Response execute(DockerHttpClient.Request request) {
        return http.execute(request);
    }

    /** Sends a short POST request and returns whether it succeeded. */
    boolean post(String path, String json) throws EngineUnavailableException {
        var request = DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.POST)
                .path(path)
                .putHeader("Content-Type", "application/json")
                .bodyBytes(json.getBytes(StandardCharsets.UTF_8))
                .build();
        return call(docker -> {
            try (var response = http.execute(request)) {
                return response.getStatusCode() / 100 == 2;
            }
        });
    }

    /** One short call; a thread that waits for longer than the deadline is interrupted, which closes its connection. */
    <T> T call(Function<DockerClient, T> request) throws EngineUnavailableException {
        return call(callDeadline, request);
    }

    <T> T call(Duration deadline, Function<DockerClient, T> request) throws EngineUnavailableException {
        var call = new Call(Thread.currentThread());
        var alarm = watchdog.schedule(call::late, deadline.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return request.apply(client);
        } catch (DockerException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new EngineUnavailableException(
                    call.isLate() ? "no response within " + deadline.toSeconds() + " s" : reason(e), e);
        } finally {
            alarm.cancel(false);
            call.end();
        }
    }

    private static String reason(Throwable e) {
        var cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
        try {
            client.close();
        } catch (IOException e) {
            LOG.debug("Failed to close the Docker client.", e);
        }
    }

    /** One call's thread, interrupted at most once and never after the call has ended. */
    private static final class Call {
        private final Thread thread;
        private boolean ended;
        private boolean late;

        Call(Thread thread) {
            this.thread = thread;
        }

        synchronized void late() {
            if (!ended) {
                late = true;
                thread.interrupt();
            }
        }

        synchronized boolean isLate() {
            return late;
        }

        /** The watchdog's interrupt is not the caller's. */
        synchronized void end() {
            ended = true;
            if (late) {
                var unused = Thread.interrupted();
            }
        }
    }
}
