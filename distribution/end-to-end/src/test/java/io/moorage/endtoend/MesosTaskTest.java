package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a task of one of Mesos' frameworks asks for, from the call to the process, over the death of its agent. */
@Tag("root")
@Tag("full")
@Tag("faults")
class MesosTaskTest {
    private static final String SUBSCRIBE =
            "{\"type\":\"SUBSCRIBE\",\"subscribe\":{\"framework_info\":{\"user\":\"nobody\",\"name\":\"f\",\"roles\":[\"*\"],"
                    + "\"capabilities\":[{\"type\":\"MULTI_ROLE\"},{\"type\":\"PARTITION_AWARE\"}]}}}";
    private static final String LAUNCH =
            "\"type\":\"ACCEPT\",\"accept\":{\"offer_ids\":[%s],\"operations\":[{\"type\":\"LAUNCH\",\"launch\":{\"task_infos\":["
                    + "{\"name\":\"t\",\"task_id\":{\"value\":\"limited\"},\"agent_id\":%s,\"command\":{\"value\":\"id -un; sleep 1000\"},"
                    + "\"resources\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":0.1}}],"
                    + "\"max_completion_time\":{\"nanoseconds\":8000000000},"
                    + "\"check\":{\"type\":\"COMMAND\",\"delay_seconds\":0,\"interval_seconds\":0.2,"
                    + "\"command\":{\"command\":{\"value\":\"[ $(id -un) != nobody ] || exit 3\"}}}}]}}]}";

    private final HttpClient http = HttpClient.newHttpClient();
    private final CompletableFuture<Caller> caller = new CompletableFuture<>();

    @Test
    void shouldRunAsItsUserBeCheckedAndEndInTimeThoughItsAgentIsKilled() throws Exception {
        assumeThat(ProcessHandle.current().info().user()).contains("root");
        try (var cluster = LocalCluster.masterAndAgent("--runtime", "process")) {
            // given
            var calls = URI.create(cluster.url() + "/api/v1/scheduler");
            var subscribed = http.send(request(calls, SUBSCRIBE, ""), HttpResponse.BodyHandlers.ofInputStream());
            var stream = stream(subscribed);
            var framework = new Caller(
                    calls,
                    subscribed.headers().firstValue("mesos-stream-id").orElseThrow(),
                    first(stream, "SUBSCRIBED").at("/subscribed/framework_id").toString());
            caller.complete(framework);
            var offer = first(stream, "OFFERS").at("/offers/offers/0");
            framework.call(LAUNCH.formatted(offer.path("id"), offer.path("agent_id")));

            // when
            framework.acknowledge(status(stream, "TASK_STARTING", ""));
            var running = status(stream, "TASK_RUNNING", "");
            framework.acknowledge(running);
            var checked = status(stream, "TASK_RUNNING", "REASON_TASK_CHECK_STATUS_UPDATED");
            framework.acknowledge(checked);
            var stdout = cluster.sandbox("limited").resolve("stdout");
            cluster.agent().killHard();
            cluster.agent().startAgain();
            var failed = status(stream, "TASK_FAILED", "REASON_MAX_COMPLETION_TIME_REACHED");
            framework.acknowledge(failed);

            // then
            assertThat(running.path("check_status")).hasToString("{\"type\":\"COMMAND\",\"command\":{}}");
            assertThat(checked.at("/check_status/command/exit_code").asInt()).isEqualTo(3);
            assertThat(stdout).hasContent("nobody");
            assertThat(failed.path("message").asText()).startsWith("Command terminated with signal");
            assertThat(stream.events())
                    .filteredOn(event -> event.findPath("reason").asText().equals("REASON_TASK_CHECK_STATUS_UPDATED"))
                    .extracting(event -> event.findPath("uuid").asText())
                    .as("the next life of the agent tells nothing that is not new")
                    .containsOnly(checked.path("uuid").asText());

            // when
            var agentId = offer.path("agent_id");
            cluster.agent().signal("USR1");

            // then
            assertThat(first(stream, "FAILURE").at("/failure/agent_id")).isEqualTo(agentId);
        }
    }

    private record Caller(URI calls, String streamId, String id) {
        void call(String call) {
            var request = request(calls, "{\"framework_id\":%s,%s}".formatted(id, call), streamId);
            try {
                var answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        void acknowledge(JsonNode status) {
            call("\"type\":\"ACKNOWLEDGE\",\"acknowledge\":{\"agent_id\":%s,\"task_id\":%s,\"uuid\":%s}"
                    .formatted(status.path("agent_id"), status.path("task_id"), status.path("uuid")));
        }
    }

    private static HttpRequest request(URI calls, String body, String streamId) {
        var request = HttpRequest.newBuilder(calls)
                .header("content-type", "application/json")
                .header("accept", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return (streamId.isEmpty() ? request : request.header("mesos-stream-id", streamId)).build();
    }

    /** What the agent's death made it forget that it was heard is heard again. */
    private ReplayedStream stream(HttpResponse<InputStream> answer) {
        assertThat(answer.statusCode()).isEqualTo(200);
        return new ReplayedStream(
                answer.body(),
                Encoding.JSON,
                Schema.mesosV1().message("scheduler.Event"),
                again -> caller.join().acknowledge(again));
    }

    private static JsonNode first(ReplayedStream stream, String type) {
        return stream.await(() -> stream.events().stream()
                        .filter(event -> event.path("type").asText().equals(type))
                        .findFirst())
                .orElseThrow();
    }

    /** Waits longer than the stream does, because an agent may have to start first. */
    private static JsonNode status(ReplayedStream stream, String state, String reason) {
        Predicate<JsonNode> wanted = status -> status.path("state").asText().equals(state)
                && status.path("reason").asText().equals(reason);
        return Await.until(
                        state + " " + reason,
                        () -> stream.events().stream()
                                .map(event -> event.at("/update/status"))
                                .toList(),
                        statuses -> statuses.stream().anyMatch(wanted))
                .stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }
}
