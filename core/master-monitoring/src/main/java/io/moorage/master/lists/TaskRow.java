package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.state.LiveTask;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.RecordedTask;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.workloads.Filters;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An active or ended task. There can be a million, so a row holds only what every page needs of it, and the rest is read for
 * those that a page shows.
 */
abstract sealed class TaskRow {
    static final String NEWEST_FIRST = "-updatedAt";

    private static final int MESSAGE_LENGTH_MAX = 300;

    static final Listing<TaskRow> LIST = new Listing<>(
                    NEWEST_FIRST, Comparator.comparing(TaskRow::id).thenComparing(TaskRow::frameworkId))
            .search(row -> List.of(
                    row.id(),
                    row.info().name(),
                    row.workload(),
                    row.framework(),
                    row.hostname(),
                    row.role().value()))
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
            .filter("role", Filters.withinRole(TaskRow::role))
            .filter(
                    "workload",
                    id -> row -> row.workload().equals(id)
                            || (row.place.owner().hasSteps()
                                    && row.info().name().equals(id)))
            .equal("agent", row -> row.place.agentId().value())
            .equal("framework", TaskRow::frameworkId)
            .choice("phase", row -> row.state().terminal() ? "ended" : "active", List.of("active", "ended"))
            .sort("updatedAt", TaskRow::updatedAt)
            .sort("id", TaskRow::id)
            .sort("name", row -> row.info().name())
            .sort("workload", TaskRow::workload)
            .sort("framework", TaskRow::framework)
            .sort("hostname", TaskRow::hostname)
            .sort("role", row -> row.role().value())
            .sort("cpus", row -> row.resources().thousandths(Resources.CPUS))
            .sort("mem", row -> row.resources().thousandths(Resources.MEM));

    private final Place place;
    private final String status;
    private final Instant updatedAt;

    /** Derived when a page first needs it. Threads that race store the same value. */
    private @Nullable String workload;

    /** What the tasks of one framework on one agent have in common. */
    record Place(TaskSource.Owner owner, AgentId agentId, String hostname, ClusterHistory history) {}

    /** A task of the state. */
    static final class Live extends TaskRow {
        private final LiveTask task;

        Live(Place place, LiveTask task, boolean killing) {
            super(place, task.latest(), task.status(), killing);
            this.task = task;
        }

        @Override
        TaskKey key() {
            return task.key();
        }

        @Override
        TaskInfo info() {
            return task.info();
        }

        @Override
        Role role() {
            return task.role();
        }

        @Override
        TaskState state() {
            return task.latest();
        }

        @Override
        Optional<TaskStatus> update() {
            return task.status();
        }

        /** Adds the latest update if the history has not recorded it yet. */
        @Override
        List<TaskStatus> updates() {
            var known = place().history().story(task).statuses();
            var missing = update().filter(
                            last -> last.timestamp().isAfter(known.getLast().timestamp()));
            return Stream.concat(known.stream(), missing.stream()).toList();
        }
    }

    /** An ended or unreachable task. */
    static final class Past extends TaskRow {
        private final RecordedTask task;

        Past(Place place, RecordedTask task, boolean killing) {
            super(place, task.state(), last(task.statuses()), killing);
            this.task = task;
        }

        @Override
        TaskKey key() {
            return task.key();
        }

        @Override
        TaskInfo info() {
            return task.info();
        }

        @Override
        Role role() {
            return task.role();
        }

        @Override
        TaskState state() {
            return task.state();
        }

        @Override
        Optional<TaskStatus> update() {
            return last(task.statuses());
        }

        @Override
        List<TaskStatus> updates() {
            return task.statuses();
        }
    }

    private TaskRow(Place place, TaskState state, Optional<TaskStatus> update, boolean killing) {
        this.place = place;
        status = status(state, update.isEmpty() || update.get().healthy().orElse(true), killing);
        // A task without an update has just been launched.
        updatedAt = update.isEmpty() ? Instant.MAX : update.get().timestamp();
    }

    abstract TaskKey key();

    abstract TaskInfo info();

    abstract Role role();

    abstract TaskState state();

    /** Returns the latest update. */
    abstract Optional<TaskStatus> update();

    /** Returns the known updates, the oldest first. */
    abstract List<TaskStatus> updates();

    Place place() {
        return place;
    }

    String status() {
        return status;
    }

    Instant updatedAt() {
        return updatedAt;
    }

    private String framework() {
        return place.owner().name();
    }

    private String hostname() {
        return place.hostname();
    }

    /** Is empty if the task has no known workload. */
    String kind() {
        return place.owner().kind(info());
    }

    /** Is empty if the task has no known workload. */
    String workload() {
        var known = workload;
        if (known == null) {
            known = place.owner().workload(info()).intern();
            workload = known;
        }
        return known;
    }

    private static String status(TaskState state, boolean healthy, boolean killing) {
        return switch (state) {
            case TASK_STAGING, TASK_STARTING -> killing ? "killing" : "staging";
            case TASK_RUNNING -> {
                var health = healthy ? "running" : "unhealthy";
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

    private static Optional<TaskStatus> last(List<TaskStatus> updates) {
        return updates.isEmpty() ? Optional.empty() : Optional.of(updates.getLast());
    }

    String id() {
        return key().taskId().value();
    }

    String frameworkId() {
        return key().frameworkId().value();
    }

    boolean visibleTo(Viewer viewer) {
        return viewer.seesTasks(key().frameworkId(), role());
    }

    private Resources resources() {
        return info().resources().flattened();
    }

    ObjectNode toJson() {
        var updates = updates();
        var json = JsonText.object()
                .put("id", id())
                .put("name", info().name())
                .put("frameworkId", frameworkId())
                .put("framework", framework())
                .put("agentId", place.agentId().value())
                .put("hostname", hostname())
                .put("role", role().value())
                .put("state", state().name())
                .put("status", status)
                .put("revocable", Lending.revocable(info()));
        if (!workload().isEmpty()) {
            json.put("kind", kind()).put("workload", workload());
        }
        Amounts.of(resources()).writeTo(json, "resources");
        updates.stream()
                .filter(update -> update.state() == TaskState.TASK_STARTING || update.state() == TaskState.TASK_RUNNING)
                .findFirst()
                .ifPresent(update -> json.put("startedAt", update.timestamp().toString()));
        last(updates).ifPresent(update -> {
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
        var info = info();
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
        for (var update : updates()) {
            var event = events.addObject()
                    .put("at", update.timestamp().toString())
                    .put("state", update.state().name())
                    .put("message", update.message());
            if (TaskFiles.unsaved(update)) {
                continue; // The message is all; the reason and the exit code would mislead.
            }
            update.reason().ifPresent(reason -> event.put("reason", reason.name()));
            update.healthy().ifPresent(healthy -> event.put("healthy", healthy));
            update.exit().ifPresent(exit -> event.put("exit", ChangeText.exit(exit)));
        }
        return json;
    }
}
