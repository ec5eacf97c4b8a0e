package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The operator's requests to the native API. A method returns nothing until a later call has its result. */
record ClusterApi(Context context) {
    private static final Duration REFRESH = Duration.ofSeconds(30);
    private static final Duration WAITS_EVERY = Duration.ofSeconds(3);
    private static final int SERVICES_MAX = 10;

    /** The response has the field {@code url} if the cluster has that setting. */
    Optional<JsonNode> publicUrl() {
        return follow("public-url", Map.of());
    }

    Optional<Integer> secretVersion(String name) {
        return follow("secret-versions/" + name, Map.of("role", context.role().value()))
                .flatMap(json -> json.optional("version"))
                .map(JsonNode::asInt);
    }

    /** Returns the secrets that do not exist, and that a task of the role waits for. */
    Stream<String> missingSecrets(Role role) {
        return context
                .call(
                        "GET",
                        IoCall.CallApi.PATH + "secrets",
                        Map.of("role", role.value()),
                        JsonText.object(),
                        WAITS_EVERY)
                .stream()
                .flatMap(outcome -> outcome.json().path("waiting").valueStream())
                .filter(wait -> wait.path("message").asText().contains("does not exist"))
                .map(wait -> wait.path("name").asText())
                .sorted();
    }

    /** Returns the start of a file of a task that a report lists, or empty text if it cannot be read. */
    Optional<String> read(JsonNode task, String file) {
        var path = "tasks/%s/%s/file"
                .formatted(task.path("frameworkId").asText(), task.path("id").asText());
        return call(
                        "GET",
                        path,
                        Map.of("path", file, "agent", task.path("agentId").asText()),
                        JsonText.object())
                .map(outcome -> outcome.succeeded() ? outcome.output() : "");
    }

    /** Stores the content of a task's archive as a bundle, whose {@code id} is in the response. */
    Optional<Outcome> unpack(JsonNode task, String file) {
        var body = JsonText.object()
                .put("frameworkId", task.path("frameworkId").asText())
                .put("taskId", task.path("id").asText())
                .put("agentId", task.path("agentId").asText())
                .put("path", file)
                .put("unpack", true);
        return call("POST", "bundles/from-task", Map.of("role", context.role().value()), body);
    }

    /** Returns where the proxies serve the services among an application's children. */
    Optional<List<String>> urls(JsonNode application) {
        var reports = application
                .path("children")
                .valueStream()
                .filter(child -> child.path("kind").asText().equals("service"))
                .limit(SERVICES_MAX)
                .map(child -> call(
                        "GET",
                        "workloads/service/" + child.path("id").asText().replaceFirst("^/", ""),
                        Map.of("include", "details"),
                        JsonText.object()))
                .toList();
        return all(reports)
                .map(outcomes -> outcomes.stream()
                        .flatMap(outcome -> outcome.json().path("details").valueStream())
                        .filter(detail -> detail.path("label").asText().equals("URL"))
                        .map(detail -> detail.path("text").asText())
                        .toList());
    }

    /** Copies the secrets of one environment to another, and returns the cause of a failure or else empty text. */
    Optional<String> copySecrets(Role from, Role to) {
        var body = JsonText.object().put("from", from.value());
        return forEachSecret(from, "POST", "secret-copies/", to, body);
    }

    /** Removes an environment's secrets, unless somebody else runs an application there. Returns whether that is done. */
    boolean removeSecrets(String application, Role role) {
        return call("GET", "workloads/application/" + application, Map.of(), JsonText.object())
                .filter(found -> found.exitCode() != 404
                        || forEachSecret(role, "DELETE", "secrets/", role, JsonText.object())
                                .isPresent())
                .isPresent();
    }

    private Optional<String> forEachSecret(Role listed, String method, String path, Role role, JsonNode body) {
        // The body is not sent. It keeps the requests for different environments apart, so that each gets a new list.
        return call(
                        "GET",
                        "secrets",
                        Map.of("role", listed.value()),
                        JsonText.object().put("for", role.value()))
                .flatMap(list -> all(list.json()
                        .path("secrets")
                        .valueStream()
                        .map(secret ->
                                call(method, path + secret.path("name").asText(), Map.of("role", role.value()), body))
                        .toList()))
                .map(outcomes -> outcomes.stream()
                        .filter(outcome -> !outcome.succeeded() && outcome.exitCode() != 404)
                        .map(Outcome::error)
                        .findFirst()
                        .orElse(""));
    }

    private static Optional<List<Outcome>> all(List<Optional<Outcome>> outcomes) {
        return outcomes.stream().allMatch(Optional::isPresent)
                ? Optional.of(outcomes.stream().flatMap(Optional::stream).toList())
                : Optional.empty();
    }

    private Optional<JsonNode> follow(String path, Map<String, String> query) {
        return context.call("GET", IoCall.CallApi.PATH + path, query, JsonText.object(), REFRESH)
                .map(Outcome::json);
    }

    private Optional<Outcome> call(String method, String path, Map<String, String> query, JsonNode body) {
        return context.call(method, IoCall.CallApi.PATH + path, query, body);
    }
}
