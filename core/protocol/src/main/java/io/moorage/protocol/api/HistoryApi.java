package io.moorage.protocol.api;

import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The history of tasks, agents and quotas. Masters store these records, so fields can only be added, as optional ones. */
public final class HistoryApi {
    public static final int LIMIT_MAX = 5_000;

    private static final Parameter SINCE =
            Parameter.text("since", "An age (90m, 24h, 7d), a UTC date or an ISO time. Omits what ended earlier.");
    private static final Parameter LIMIT =
            Parameter.integer("limit", "").with("default", 100).with("maximum", LIMIT_MAX);
    private static final Parameter CURSOR = Parameter.text("cursor", "The value of `next` in the previous page.");
    private static final Parameter[] TASK_FILTERS = {
        Parameter.text("workload", "A workload ID. A workflow includes its steps."),
        Parameter.text("search", "A part of a workload ID, in any case."),
        ListApi.OWNER,
        Parameter.text("task", "A task ID, its short form, or the start of either."),
        Parameter.text("kind", "The ID of a scheduler plugin, or `mesos` for external frameworks."),
        Parameter.text("role", "A role, including its sub-roles."),
        Parameter.flag("failed", "Only tasks with the outcome `failed` or `lost`."),
        Parameter.flag("running", "Also tasks that have not ended, which come first."),
        SINCE,
        LIMIT,
        CURSOR
    };

    public static final Operation<Empty, TaskRunPage> LIST_TASK_HISTORY = Operation.get(
                    "/history/tasks", READ, "List past tasks")
            .with(TASK_FILTERS)
            .returns(200, "The tasks that the caller may see, the latest to end first.", TaskRunPage.class);

    public static final Operation<Empty, Void> EXPORT_TASK_HISTORY = Operation.get(
                    "/history/tasks.csv", READ, "List past tasks as CSV")
            .with(TASK_FILTERS)
            .returns(200, "One page. The header X-Moor-Next has the cursor of the next one.", media("text/csv"));

    public static final Operation<Empty, CapacityChangePage> LIST_CAPACITY_HISTORY = Operation.get(
                    "/history/capacity", READ, "List changes of agents, quotas and weights")
            .with(SINCE, LIMIT, CURSOR)
            .or(403, "The caller may not see every role.")
            .returns(200, "The latest first.", CapacityChangePage.class);

    public record TaskRunPage(
            List<TaskRun> tasks,
            @Field("Present if there are more.") Optional<String> next) {}

    /** One launch of a task. */
    public record TaskRun(
            String id,
            String frameworkId,
            TaskWorkload workload,
            String role,
            String agentId,
            String hostname,
            TaskRequest request,
            Instant launchedAt,
            Optional<Instant> startedAt,
            @Field("Absent while the task runs.") Optional<TaskEnd> end,

            @Field("The highest sample. Absent if the task ended before its first one.")
            Optional<TaskApi.MeasuredAmounts> peak,

            @Field("The state of its upload: pending, stored or lost. Absent without an archive.")
            Optional<String> archive) {
        public TaskRun withArchive(Optional<String> state) {
            return new TaskRun(
                    id,
                    frameworkId,
                    workload,
                    role,
                    agentId,
                    hostname,
                    request,
                    launchedAt,
                    startedAt,
                    end,
                    peak,
                    state);
        }

        public TaskRun withEnd(TaskEnd ended) {
            return new TaskRun(
                    id,
                    frameworkId,
                    workload,
                    role,
                    agentId,
                    hostname,
                    request,
                    launchedAt,
                    startedAt,
                    Optional.of(ended),
                    peak,
                    archive);
        }

        /** Returns {@code running} or the outcome of its end. */
        public String outcome() {
            return end.map(TaskEnd::outcome).orElse("running");
        }

        public boolean failed() {
            return outcome().equals("failed") || outcome().equals("lost");
        }
    }

    public record TaskWorkload(
            @Field("The ID of a scheduler plugin, or `mesos`.")
            String kind,

            @Field("WORKFLOW--STEP for a step, and FRAMEWORK/NAME for an external framework.")
            String id,

            @Field("The container of a pod or the component of a gang.")
            Optional<String> part) {}

    public record TaskRequest(
            @Field("Scalars; mem and disk in MiB.") Map<String, Double> resources,
            boolean revocable,

            @Field("When the task could first have started, if its framework reports that.")
            Optional<Instant> submittedAt,

            Optional<Duration> timeLimitSeconds,
            @Field("As FIELD:OPERATOR[:VALUE].") List<String> constraints,

            @Field("Equal for the tasks that had to start together.")
            Optional<String> gang,

            @Field("The workloads that it waited for.") List<String> after,
            @Field("The declared outputs.") List<String> outputs,
            @Field("The custom executor that ran it.") Optional<String> executorId,

            @Field("The priority of its batch job, unless that is 0.")
            Optional<Integer> priority,

            @Field("The concurrency of its batch job, if that has more tasks.")
            Optional<Integer> concurrency) {}

    public record TaskEnd(
            Instant at,

            @Field("finished, failed, killed, evicted or lost.")
            String outcome,

            @Field("Mesos' task state.") String state,
            Optional<Integer> exitCode,
            Optional<String> reason,
            String message) {}

    public record CapacityChangePage(
            List<CapacityChange> changes,
            Optional<String> next,

            @Field("Present if the history was full. Some roles lack tasks that ended before this time.")
            Optional<Instant> completeSince) {}

    /** The new state of one agent, quota or weight. */
    public record CapacityChange(
            Instant at,
            @Field("agent, quota or weight.") String type,
            @Field("An agent ID or a role.") String subject,

            @Field("An agent's scalars, a quota's guarantee.NAME and limit.NAME, or weight. Empty once it is removed.")
            Map<String, Double> amounts,

            @Field("An agent's attributes and hostname.") Map<String, String> attributes) {}

    private HistoryApi() {}
}
