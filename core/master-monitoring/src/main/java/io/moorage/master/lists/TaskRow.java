package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.notice.ChangeText;
import io.moorage.master.history.RecordedTask;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.workloads.Filters;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An active or ended task. The kind and workload are empty if it has no known workload. */
record TaskRow(
        RecordedTask task,
        String framework,
        String hostname,
        String kind,
        String workload,
        boolean mayBeStep,
        String status,
        @Nullable Instant updatedAt) {
    private static final int MESSAGE_LENGTH_MAX = 300;

    static final Listing<TaskRow> LIST = new Listing<>(
                    "-updatedAt", Comparator.comparing(TaskRow::id).thenComparing(TaskRow::frameworkId))
            .search(row -> List.of(
                    row.id(),
                    row.task.name(),
                    row.workload,
                    row.framework,
                    row.hostname,
                    row.task.role().value()))
            .status(
                    TaskRow::status,
                    List.of(
                            "failed",
                            "lost",
                            "unreachable",
                            "unhealthy",
                            "staging",
                            "killing",
                            "running",
                            "killed",
                            "finished"))
            .filter("kind", Filters.anyOf(TaskRow::kind))
            .filter("role", Filters.withinRole(row -> row.task.role()))
            .filter(
                    "workload",
                    id -> row -> row.workload.equals(id)
                            || (row.mayBeStep && row.task.name().equals(id)))
            .equal("agent", row -> row.task.agentId().value())
            .equal("framework", TaskRow::frameworkId)
            .choice("phase", row -> row.task.state().terminal() ? "ended" : "active", List.of("active", "ended"))
            // A task without an update has just been launched.
            .sort("updatedAt", row -> Objects.requireNonNullElse(row.updatedAt, Instant.MAX))
            .sort("id", TaskRow::id)
            .sort("name", row -> row.task.name())
            .sort("workload", TaskRow::workload)
            .sort("framework", TaskRow::framework)
            .sort("hostname", TaskRow::hostname)
            .sort("role", row -> row.task.role().value())
            .sort("cpus", row -> row.resources().thousandths(Resources.CPUS))
            .sort("mem", row -> row.resources().thousandths(Resources.MEM));

    static String status(RecordedTask task, boolean killing) {
        return switch (task.state()) {
            case TASK_STAGING, TASK_STARTING -> killing ? "killing" : "staging";
            case TASK_RUNNING -> {
                var health = latest(task).flatMap(TaskStatus::healthy).orElse(true) ? "running" : "unhealthy";
                yield killing ? "killing" : health;
            }
            case TASK_KILLING -> "killing";
            case TASK_FINISHED -> "finished";
            case TASK_KILLED -> "killed";
            case TASK_FAILED, TASK_ERROR -> "failed";
            case TASK_UNREACHABLE -> "unreachable";
            case TASK_LOST, TASK_DROPPED, TASK_GONE, TASK_GONE_BY_OPERATOR, TASK_UNKNOWN -> "lost";
        };
    }

    static Optional<TaskStatus> latest(RecordedTask task) {
        return task.statuses().isEmpty()
                ? Optional.empty()
                : Optional.of(task.statuses().getLast());
    }

    String id() {
        return task.key().taskId().value();
    }

    String frameworkId() {
        return task.key().frameworkId().value();
    }

    boolean visibleTo(Viewer viewer) {
        return viewer.seesTasks(task.key().frameworkId(), task.role());
    }

    private Resources resources() {
        return task.info().resources().flattened();
    }

    ObjectNode toJson() {
        var json = JsonText.object()
                .put("id", id())
                .put("name", task.name())
                .put("frameworkId", frameworkId())
                .put("framework", framework)
                .put("agentId", task.agentId().value())
                .put("hostname", hostname)
                .put("role", task.role().value())
                .put("state", task.state().name())
                .put("status", status)
                .put("revocable", Lending.revocable(task.info()));
        if (!workload.isEmpty()) {
            json.put("kind", kind).put("workload", workload);
        }
        Amounts.of(resources()).writeTo(json, "resources");
        task.statuses().stream()
                .filter(update -> update.state() == TaskState.TASK_STARTING || update.state() == TaskState.TASK_RUNNING)
                .findFirst()
                .ifPresent(update -> json.put("startedAt", update.timestamp().toString()));
        latest(task).ifPresent(update -> {
            json.put("updatedAt", update.timestamp().toString());
            json.put(
                    "message",
                    update.message().substring(0, Math.min(update.message().length(), MESSAGE_LENGTH_MAX)));
            update.healthy().ifPresent(healthy -> json.put("healthy", healthy));
        });
        return json;
    }

    /** The command is included only on request, because the right to list tasks does not cover it. */
    ObjectNode toDetailJson(boolean withCommand) {
        var json = toJson();
        var info = task.info();
        info.labels().forEach(json.putObject("labels")::put);
        info.container().filter(ContainerInfo::hasImage).ifPresent(container -> json.put("image", container.image()));
        info.container().flatMap(ContainerInfo::imageUser).ifPresent(user -> json.put("imageUser", user));
        info.executor()
                .ifPresent(
                        executor -> json.put("executorId", executor.executorId().value()));
        var command = info.command().shell() || info.command().arguments().isEmpty()
                ? info.command().value()
                : String.join(" ", info.command().arguments());
        if (withCommand && !command.isEmpty()) {
            json.put("command", command);
        }
        if (resources().ports().count() > 0) {
            json.put("ports", resources().ports().toString());
        }
        var events = json.putArray("events");
        for (var update : task.statuses()) {
            var event = events.addObject()
                    .put("at", update.timestamp().toString())
                    .put("state", update.state().name())
                    .put("message", update.message());
            update.reason().ifPresent(reason -> event.put("reason", reason.name()));
            update.healthy().ifPresent(healthy -> event.put("healthy", healthy));
            update.exit().ifPresent(exit -> event.put("exit", ChangeText.exit(exit)));
        }
        return json;
    }
}
