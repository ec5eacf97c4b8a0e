package io.moorage.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The apps of a {@link LocalCluster}'s service framework. An app's ID may begin with a slash. */
public record Services(LocalCluster cluster) {
    public void create(String definition) {
        cluster.api().post("/v2/apps", definition);
    }

    public boolean has(String app) {
        return cluster.api().has(path(app));
    }

    /** Returns an app with its tasks, or a missing node. */
    public JsonNode app(String app) {
        return cluster.api().get(path(app)).path("app");
    }

    /** Waits until an app has exactly that many tasks and all of them run. Returns their IDs. */
    public TreeSet<String> awaitRunning(String app, int count) {
        return cluster.awaitPresent("%d tasks of %s run".formatted(count, app), () -> {
            var tasks = app(app).path("tasks");
            var ids =
                    running(tasks).map(task -> task.path("id").asText()).collect(Collectors.toCollection(TreeSet::new));
            return tasks.size() == count && ids.size() == count ? Optional.of(ids) : Optional.empty();
        });
    }

    /** Waits until an app runs a task whose ID is not the given one, and returns it. */
    public JsonNode awaitTask(String app, String otherThan) {
        return cluster.awaitPresent(
                "a task of " + app + " runs",
                () -> running(cluster.api().require(path(app) + "/tasks").path("tasks"))
                        .filter(task -> !task.path("id").asText().equals(otherThan))
                        .findFirst());
    }

    /** Waits until a task is the app's last failure, and returns that record. */
    public JsonNode awaitFailure(String app, String taskId) {
        return cluster.awaitPresent(
                "the failure of " + taskId + " is reported",
                () -> Optional.of(app(app).path("lastTaskFailure"))
                        .filter(failure -> failure.path("taskId").asText().equals(taskId)));
    }

    /** Deletes all apps and waits until their tasks have stopped. */
    void deleteAll() {
        var api = cluster.api();
        for (var app : api.require("/v2/apps").path("apps")) {
            api.deleteIfPresent(path(app.path("id").asText()) + "?force=true");
        }
        cluster.await(
                "all services have stopped",
                () -> api.require("/v2/tasks").path("tasks").isEmpty());
    }

    private static Stream<JsonNode> running(JsonNode tasks) {
        return tasks.valueStream().filter(task -> task.path("state").asText().equals("TASK_RUNNING"));
    }

    private static String path(String app) {
        return "/v2/apps" + (app.startsWith("/") ? "" : "/") + app;
    }
}
