package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.endtoend.FaultClient.Response;
import io.moorage.testing.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The HTTP API of a cluster of {@link TestHost}s, called with curl and the team's token. */
final class ClusterApi {
    static final String BATCH = "/moorage/v1/batch";

    private final List<TestHost> masters;
    private final Supplier<TestHost> team;
    private final Supplier<Map<String, String>> logs;
    private final AtomicInteger requests = new AtomicInteger();

    ClusterApi(MultiHostCluster cluster) {
        this(cluster.masters(), cluster::team, cluster::logs);
    }

    /** The shell needs {@code MOOR_TOKEN} and {@code CURL_CA_BUNDLE}. */
    ClusterApi(List<TestHost> masters, Supplier<TestHost> team, Supplier<Map<String, String>> logs) {
        this.masters = masters;
        this.team = team;
        this.logs = logs;
    }

    /** Sends one request to the next master in turn. */
    Response send(String method, String path, String body) {

        return send(masters.get(requests.getAndIncrement() % masters.size()), method, path, body);
    }

    Response send(TestHost master, String method, String path, String body) {
        var result = team.get()
                .with("URL", "https://" + MultiHostCluster.endpoint(master) + path)
                .with("BODY", body)
                .run("""
                        curl -sS --max-time 15 -X %s -H "Authorization: Bearer $MOOR_TOKEN" -w '%%{http_code}' \\
                          -H 'Content-Type: application/json' ${BODY:+--data-binary "$BODY"} "$URL"
                        """.formatted(method));
        var output = result.output();
        if (result.exitCode() != 0) {
            return new Response(0, output);
        }
        int status = output.length() - 3;
        return new Response(Integer.parseInt(output.substring(status)), output.substring(0, status));
    }

    /** Creates a workload in a cluster without faults. */
    void create(String path, String definition) {
        change("POST", path, definition);
    }

    /** Makes a change in a cluster without faults. Like {@code moor}, it repeats a write only if a briefly paused master asks for that. */
    Response change(String method, String path, String body) {
        var response = Await.until(
                "a master accepts " + path,
                () -> send(method, path, body),
                last -> last.status() != 503 || !last.body().contains("\"repeatAfterMillis\""));
        assertThat(response.ok()).as("%s %s: %s", method, path, response).isTrue();
        return response;
    }

    /** Returns whether a change was acknowledged. Fails if it was rejected for any cause but an outage. */
    boolean write(String method, String path, String body) {
        var response = send(method, path, body);
        if (!response.ok()) {
            assertThat(response.status())
                    .as("%s %s: %s", method, path, response)
                    .isIn(0, 503);
        }
        return response.ok();
    }

    /** Submits a batch job, also during an outage. The definition needs no ID. */
    void submit(String id, String fields) {
        var job = "{\"id\": \"%s\", \"forgetAfterSeconds\": 300, %s}".formatted(id, fields);
        var response = Outages.AWAIT_LONG.until(
                "a master answers the submission of " + id,
                () -> send("POST", BATCH, job),
                last -> last.status() != 0 && last.status() != 503);
        // A conflict means that an attempt without a response was stored.
        assertThat(response.ok() || response.status() == 409)
                .as("%s: %s", job, response)
                .isTrue();
    }

    /** Waits until a batch job has succeeded, and returns it. */
    JsonNode awaitSuccess(String id) {
        return await(
                BATCH + "/" + id, "succeeded", job -> job.path("state").asText().equals("succeeded"));
    }

    /** Returns a resource as soon as a master serves it. */
    JsonNode read(String path) {
        return await(path, "any response", response -> true);
    }

    /** Returns a file of a task, from its sandbox or the archive. Only an outage is waited for. */
    String file(String frameworkId, String taskId, String path) {
        var url = "/moorage/v1/tasks/%s/%s/file?path=%s".formatted(frameworkId, taskId, path);
        var response = Outages.AWAIT_LONG.until(
                "a master answers " + url,
                () -> send("GET", url, ""),
                last -> last.status() != 0 && last.status() != 503);
        assertThat(response.ok()).as("%s: %s", url, response).isTrue();
        return response.body();
    }

    /** Waits until a resource meets a condition, and returns it. */
    JsonNode await(String path, String condition, Predicate<JsonNode> holds) {
        return Outages.AWAIT_LONG
                .reporting(() -> send("GET", path, "").toString())
                .untilPresent(
                        path + ": " + condition,
                        () -> Optional.of(send("GET", path, ""))
                                .filter(Response::ok)
                                .map(response -> Json.read(response.body()))
                                .filter(holds));
    }

    /** Waits until an app has that many tasks, all healthy, and no deployment. Returns the tasks. */
    List<JsonNode> awaitHealthy(String app, int instances) {
        var found = await("/v2/apps/" + app, instances + " healthy instances", response -> {
            var state = response.path("app");
            return state.path("tasksHealthy").asInt() == instances
                    && state.path("tasks").size() == instances
                    && state.path("deployments").isEmpty();
        });
        return found.at("/app/tasks").valueStream().toList();
    }

    /** Waits until a master leads, and returns it. */
    TestHost leader() {
        return Outages.AWAIT_LONG
                .reporting(() -> logs.get().toString())
                .untilPresent(
                        "a master leads",
                        () -> masters.stream()
                                .filter(master -> {
                                    var ready = send(master, "GET", "/moorage/v1/ready", "");
                                    return ready.ok()
                                            && !Json.read(ready.body()).has("leader");
                                })
                                .findFirst());
    }

    /** Deletes an app, pod or group, and waits until no deployment is left. */
    void remove(String path) {
        var response = send("DELETE", path + "?force=true", "");
        assertThat(response.ok()).as(response.toString()).isTrue();
        await("/v2/deployments", "none is left", deployments -> deployments.isEmpty());
    }
}
