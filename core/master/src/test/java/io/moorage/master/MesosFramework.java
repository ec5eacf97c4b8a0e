package io.moorage.master;

import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A framework that knows nothing of Moorage: it speaks Mesos' scheduler API over HTTP, in either encoding. */
final class MesosFramework implements AutoCloseable {
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final Schema SCHEMA = Schema.mesosV1();
    private static final String PATH = "/api/v1/scheduler";

    final BlockingQueue<Message> heard = new LinkedBlockingQueue<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final int port;
    private final Encoding encoding;
    private final String authorization;
    private HttpResponse<InputStream> stream;

    private MesosFramework(int port, Encoding encoding, String authorization) {
        this.authorization = authorization;
        this.port = port;
        this.encoding = encoding;
    }

    /** Subscribes with what JSON says; in protobuf the same is said. */
    static MesosFramework subscribe(int port, Encoding encoding, String json) {
        return subscribe(port, encoding, json, "");
    }

    /** The same, saying who it is. */
    static MesosFramework subscribe(int port, Encoding encoding, String json, String authorization) {
        var framework = new MesosFramework(port, encoding, authorization);
        framework.stream = framework.post(json, Optional.empty(), HttpResponse.BodyHandlers.ofInputStream());
        new Thread(framework::read, "mesos-framework").start();
        return framework;
    }

    private void read() {
        var records = new RecordIo(64 << 20);
        try (var in = stream.body()) {
            var chunk = new byte[64 << 10];
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                for (var record : records.read(java.util.Arrays.copyOf(chunk, count))) {
                    heard.add(CODEC.decode(encoding, record, SCHEMA.message("scheduler.Event")));
                }
            }
            ended.complete(null);
        } catch (IOException e) {
            ended.completeExceptionally(e);
        }
    }

    int status() {
        return stream.statusCode();
    }

    String streamId() {
        return stream.headers().firstValue("Mesos-Stream-Id").orElseThrow();
    }

    String contentType() {
        return stream.headers().firstValue("Content-Type").orElseThrow();
    }

    /** The next event of that type; what comes before it is passed over. */
    Message await(String type) {
        long end = System.nanoTime() + Await.TIMEOUT.toNanos();
        try {
            while (true) {
                var event = heard.poll(Math.max(1, end - System.nanoTime()), TimeUnit.NANOSECONDS);
                if (event == null) {
                    throw new AssertionError("The framework did not hear " + type);
                }
                if (type.equals(event.text("type").orElse(""))) {
                    return event;
                }
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    Message awaitStatus(String state) {
        while (true) {
            var status = await("UPDATE")
                    .message("update")
                    .orElseThrow()
                    .message("status")
                    .orElseThrow();
            if (status.text("state").orElseThrow().equals(state)) {
                return status;
            }
        }
    }

    Message awaitOffer() {
        return await("OFFERS")
                .message("offers")
                .orElseThrow()
                .messages("offers")
                .getFirst();
    }

    String awaitId() {
        return value(await("SUBSCRIBED").message("subscribed").orElseThrow(), "framework_id");
    }

    static String value(Message message, String field) {
        return message.message(field).orElseThrow().text("value").orElseThrow();
    }

    /** So that its agent does not say it again. */
    void acknowledge(String id, Message status) {
        call("""
                {"type": "ACKNOWLEDGE", "framework_id": {"value": "%s"}, "acknowledge": {"agent_id": {"value": "%s"},
                    "task_id": {"value": "%s"}, "uuid": "%s"}}""".formatted(
                        id,
                        value(status, "agent_id"),
                        value(status, "task_id"),
                        new JsonObject(status.toString()).getString("uuid")));
    }

    HttpResponse<String> call(String json) {
        return call(json, streamId());
    }

    HttpResponse<String> call(String json, String streamId) {
        return post(json, Optional.of(streamId), HttpResponse.BodyHandlers.ofString());
    }

    private <T> HttpResponse<T> post(String json, Optional<String> streamId, HttpResponse.BodyHandler<T> handler) {
        try {
            var call = CODEC.decode(
                    Encoding.JSON,
                    json.getBytes(java.nio.charset.StandardCharsets.UTF_8),
                    SCHEMA.message("scheduler.Call"));
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(port, PATH)))
                    .header("Content-Type", encoding.mediaType())
                    .header("Accept", encoding.mediaType())
                    .timeout(Duration.ofSeconds(20))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(CODEC.encode(encoding, call)));
            if (!authorization.isEmpty()) {
                request.header("Authorization", authorization);
            }
            streamId.ifPresent(id -> request.header("Mesos-Stream-Id", id));
            return http.send(request.build(), handler);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** As a process that was killed. */
    @Override
    public void close() {
        http.shutdownNow();
    }
}
