package io.moorage.benchmarks.tasks;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.StatusUuid;
import io.moorage.benchmarks.cluster.Endpoint;
import io.moorage.benchmarks.cluster.HttpConnection;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.moorage.wire.Schema;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The custom executor of {@code moor bench executor}. It reports each task as running and then as finished. */
public final class BenchExecutor {
    private static final String PATH = "/api/v1/executor";
    private static final Encoding ENCODING = Encoding.PROTOBUF;
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final byte[] HEAD = HttpConnection.head(PATH, ENCODING.mediaType(), "");

    private final Message frameworkId = newMessage("FrameworkID")
            .set("value", variable("MESOS_FRAMEWORK_ID"))
            .build();
    private final Message executorId =
            newMessage("ExecutorID").set("value", variable("MESOS_EXECUTOR_ID")).build();
    private final HttpConnection calls;
    private int unanswered;

    private BenchExecutor(HttpConnection calls) {
        this.calls = calls;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var agent = URI.create("http://" + variable("MESOS_AGENT_ENDPOINT") + PATH);
        var endpoint = new Endpoint(
                agent.getPort(), Optional.empty(), Optional.of(variable("MESOS_EXECUTOR_AUTHENTICATION_TOKEN")));
        try (var http = endpoint.newClient();
                var calls = new HttpConnection(endpoint)) {
            var executor = new BenchExecutor(calls);
            var subscribe = endpoint.request(PATH)
                    .version(HttpClient.Version.HTTP_1_1)
                    .headers("Content-Type", ENCODING.mediaType(), "Accept", ENCODING.mediaType())
                    .POST(HttpRequest.BodyPublishers.ofByteArray(
                            executor.call("subscribe", newMessage("executor.Call.Subscribe"))))
                    .build();
            try (var events = http.send(subscribe, HttpResponse.BodyHandlers.ofInputStream())
                    .body()) {
                executor.run(events);
            }
        }
    }

    /** Pipelines the updates for all events of one read. */
    private void run(InputStream events) throws IOException {
        var records = new RecordIo(1 << 20);
        var chunk = new byte[64 << 10];
        for (int count = events.read(chunk); count >= 0; count = events.read(chunk)) {
            for (var record : records.read(Arrays.copyOf(chunk, count))) {
                var event = CODEC.decode(ENCODING, record, Schema.mesosV1().message("executor.Event"));
                var task = event.message("launch").flatMap(launch -> launch.message("task"));
                if (task.isPresent()) {
                    update(task.get(), "TASK_RUNNING");
                    update(task.get(), "TASK_FINISHED");
                } else if (event.text("type").orElse("").equals("SHUTDOWN")) {
                    return;
                }
            }
            calls.flush();
            for (; unanswered > 0; unanswered--) {
                int status = calls.read().status();
                if (status != 202) {
                    throw new IOException("An update returned status " + status);
                }
            }
        }
    }

    private void update(Message task, String state) throws IOException {
        var status = newMessage("TaskStatus")
                .set("task_id", task.message("task_id"))
                .set("state", state)
                .set("source", "SOURCE_EXECUTOR")
                .set(
                        "uuid",
                        StatusMessages.uuid(new StatusUuid(UUID.randomUUID().toString())));
        calls.post(HEAD, call("update", newMessage("executor.Call.Update").set("status", status.build())));
        unanswered++;
    }

    private byte[] call(String member, Message.Builder body) {
        return CODEC.encode(
                ENCODING,
                newMessage("executor.Call")
                        .set("framework_id", frameworkId)
                        .set("executor_id", executorId)
                        .set("type", member.toUpperCase(Locale.ROOT))
                        .set(member, body.build())
                        .build());
    }

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
