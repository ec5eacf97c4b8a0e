package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.crew.CrewSchedulerFactory;
import io.moorage.engines.EnginesSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.task.TaskEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One table of the ways in which a task can end: their classification, and when each kind launches a replacement. */
class TaskEndTest {
    /**
     * The columns are: the state, reason and sender of the status; whether the task had started; the result and cause; and for each
     * {@link Kind} whether it replaces the task now, later or never. The jobs have no retries.
     */
    private static final String ENDINGS = """
            FINISHED         -                           AGENT  ran  SUCCEEDED NONE           later never never later later later later never
            FAILED           -                           AGENT  ran  FAILED    NONE           later never never later later later later never
            FAILED           CONTAINER_LIMITATION_MEMORY AGENT  ran  FAILED    NONE           later never never later later later later never
            FAILED           MAX_COMPLETION_TIME_REACHED AGENT  ran  FAILED    TIME_LIMIT     later never never later later later later never
            FAILED           CONTAINER_LAUNCH_FAILED     AGENT  -    FAILED    START_FAILURE  later never later later later later later later
            ERROR            TASK_INVALID                MASTER -    INVALID   NONE           later never later later later later later later
            KILLED           -                           AGENT  ran  KILLED    NONE           now   never never now   later later now   never
            KILLED           AGENT_DRAINING              AGENT  ran  KILLED    DRAIN          now   never now   now   later now   now   now
            FINISHED         AGENT_DRAINING              AGENT  ran  SUCCEEDED DRAIN          now   never now   now   later now   now   now
            FAILED           AGENT_DRAINING              AGENT  ran  FAILED    DRAIN          now   never now   now   later now   now   now
            DROPPED          AGENT_DRAINING              AGENT  -    DROPPED   DRAIN          now   now   now   now   later now   now   now
            KILLED           CONTAINER_PREEMPTED         AGENT  ran  KILLED    PREEMPTION     now   now   now   now   now   now   now   now
            FINISHED         CONTAINER_PREEMPTED         AGENT  ran  SUCCEEDED PREEMPTION     now   now   now   now   now   now   now   now
            DROPPED          INVALID_OFFERS              MASTER -    DROPPED   STALE_OFFER    now   now   now   now   later now   now   now
            DROPPED          INVALID_OFFERS              AGENT  -    DROPPED   STALE_OFFER    now   now   now   now   later now   now   now
            DROPPED          AGENT_RESTARTED             AGENT  -    DROPPED   NONE           later never later now   later later later later
            GONE             RECONCILIATION              MASTER -    MISSING   NONE           later never later now   later later later later
            GONE             RECONCILIATION              MASTER ran  MISSING   NONE           later never never now   later later later never
            GONE             AGENT_RESTARTED             AGENT  ran  GONE      NONE           later never never now   later later later never
            GONE_BY_OPERATOR AGENT_REMOVED_BY_OPERATOR   MASTER ran  UNKNOWN   NONE           now   never never now   later later now   never
            """;

    private enum Kind {
        SERVICE,
        CRON,
        BATCH,
        ENGINE,
        CREW,
        CREW_IN_FORMAT,
        SERVICE_IN_FORMAT,
        JOB_IN_FORMAT
    }

    static Stream<List<String>> endings() {
        return ENDINGS.lines().map(line -> List.of(line.split(" +", -1)));
    }

    @ParameterizedTest
    @MethodSource("endings")
    void shouldClassifyEachEnding(List<String> row) {
        var status = status(row, new TaskId("t"), new AgentId("a"), Instant.EPOCH);
        var end = new TaskEnd(TaskEnd.Result.valueOf(row.get(4)), TaskEnd.Cause.valueOf(row.get(5)));
        boolean interrupts = end.cause() == TaskEnd.Cause.DRAIN || status.state() == TaskState.TASK_GONE_BY_OPERATOR;

        assertThat(TaskEnd.of(status)).isEqualTo(end);
        assertThat(TaskEnd.of(status, Map.of(MachineAttributes.INTERRUPTIBLE, "true")))
                .isEqualTo(interrupts ? new TaskEnd(end.result(), TaskEnd.Cause.INTERRUPTION) : end);
    }

    @ParameterizedTest
    @MethodSource("endings")
    void shouldReplaceTheTaskByThePolicyOfEachKind(List<String> row) {
        assertThat(Stream.of(Kind.values()).map(kind -> replacement(kind, row)))
                .containsExactlyElementsOf(row.subList(6, row.size()));
    }

    private static String replacement(Kind kind, List<String> row) {
        var host = submit(kind);
        host.allowHeldOffers();
        host.addAgent("a", 4);
        for (int round = 0; round < 10 && host.live().isEmpty(); round++) {
            host.advance(Duration.ofSeconds(1));
            host.offer();
        }
        var task = host.live().getLast().info();
        if (row.get(3).equals("ran")) {
            host.progress();
        }
        int launched = host.tasks().size();

        host.forget(task.taskId());
        host.send(status(row, task.taskId(), task.agentId(), host.now()));

        // The shortest backoff is one second.
        for (int round = 0; round < 4; round++) {
            host.offer();
            host.progress();
            host.advance(Duration.ofMillis(200));
        }
        if (host.tasks().size() > launched) {
            return "now";
        }
        host.settle(70);
        return host.tasks().size() > launched ? "later" : "never";
    }

    private static SchedulerHost submit(Kind kind) {
        var crew = "'id': 'w', 'head': 'serve', 'worker': 'work'";
        var job = "'moorage': 1, 'kind': 'job', 'id': 'w', 'command': 'work'";
        return switch (kind) {
            case SERVICE -> submit(WorkloadApi.SERVICE, "'backoffSeconds': 1");
            case CRON -> submit(WorkloadApi.CRON, "'retries': 0");
            case BATCH -> submit(WorkloadApi.BATCH, "'retry': {'attempts': 1}");
            case ENGINE ->
                submit(
                        new EnginesSchedulerFactory(),
                        "engine",
                        "'id': 'w', 'template': {'components': {'head': {'command': 'serve'}}}");
            case SERVICE_IN_FORMAT ->
                submit(
                        new ServiceSchedulerFactory(),
                        "service",
                        "'moorage': 1, 'kind': 'service', 'id': 'w', 'command': 'serve'");
            case JOB_IN_FORMAT -> submit(new BatchSchedulerFactory(), "batch", job);
            case CREW -> submit(new CrewSchedulerFactory(), "crew", crew);
            case CREW_IN_FORMAT -> submit(new CrewSchedulerFactory(), "crew", "'moorage': 1, 'kind': 'crew', " + crew);
        };
    }

    private static SchedulerHost submit(WorkloadApi api, String fields) {
        var host = api.start();
        assertThat(api.submit(host, 1, fields).status()).isBetween(200, 204);
        return host;
    }

    private static SchedulerHost submit(SchedulerFactory factory, String kind, String fields) {
        var host = new SchedulerHost(factory, 1);
        assertThat(host.request("POST", "/moorage/v1/workloads/" + kind, "{" + fields + "}")
                        .status())
                .isEqualTo(201);
        return host;
    }

    private static TaskStatus status(List<String> row, TaskId task, AgentId agent, Instant now) {
        var source = StatusSource.valueOf(row.get(2));
        return new TaskStatus(
                task,
                TaskState.valueOf("TASK_" + row.get(0)),
                source,
                Optional.of(row.get(1)).filter(reason -> !reason.equals("-")).map(StatusReason::valueOf),
                "",
                Optional.of(agent),
                now,
                Optional.of(new StatusUuid("ending")).filter(any -> source == StatusSource.AGENT),
                Optional.empty(),
                Optional.empty());
    }
}
