package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskMailbox;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.batch.model.JobVariable;
import io.moorage.batch.model.Step;
import io.moorage.batch.slot.Slot;
import io.moorage.batch.slot.SlotScript;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Records the launches of one turn and builds their tasks. */
final class Launches {
    private final BatchState state;
    private final Turn turn;
    private final LiveTaskReserve reserve;
    private final Map<Job, Optional<TaskFiles>> files = new HashMap<>();
    private int paths;

    Launches(BatchState state, Turn turn) {
        this.state = state;
        this.turn = turn;
        reserve = new LiveTaskReserve(state);
    }

    /** Returns whether more tasks may be launched in this turn. */
    boolean hasRoom() {
        return reserve.hasRoom() && paths < JobLimits.LIVE_INPUTS_MAX / 2;
    }

    /** Returns how many tasks of an array its tenant may start. */
    int allowed(TaskClass tasks) {
        return reserve.take(tasks.job().definition().role(), tasks.launchable());
    }

    /** Launches one task. The function starts its description from the job's variables, to which it may add. */
    TaskInfo launch(
            Job job,
            int ordinal,
            boolean revocable,
            AgentId agentId,
            Map<String, String> location,
            Function<Map<String, String>, TaskBuilder> builder) {
        int launch = state.nextLaunch(job, ordinal);
        var taskId = job.taskId(ordinal, launch);
        var slot = job.definition().reuse() ? Optional.of(new Slot()) : Optional.<Slot>empty();
        slot.ifPresent(fresh -> fresh.queue().add(ordinal));
        state.launched(
                job,
                new LiveTask(
                        taskId,
                        job.id(),
                        ordinal,
                        launch,
                        agentId,
                        state.frameworkId(),
                        location,
                        turn.now(),
                        false,
                        LiveTask.Condition.STAGING,
                        Optional.empty(),
                        revocable && (slot.isPresent() || !job.prefersRevocable(ordinal)),
                        slot));
        var task = builder.apply(variables(job, ordinal, taskId))
                .command(TaskCommand.ofShell(command(job.definition(), ordinal)))
                .submitted(
                        job.createdAt(),
                        job.definition()
                                .step()
                                .map(Launches::earlierSteps)
                                .orElse(job.definition().after()),
                        job.definition().taskTimeLimit())
                .queued(
                        Optional.of(job.definition().priority()).filter(priority -> priority != 0),
                        Optional.of(job.definition().concurrency())
                                .filter(limit ->
                                        limit < job.definition().work().range().count()))
                .build(taskId, job.id(), agentId);
        if (slot.isPresent()) {
            return asSlot(task);
        }
        var limit = job.definition().timeoutSeconds();
        if (limit.isEmpty() && !usesFiles(job.definition())) {
            return task;
        }
        // The agent enforces the limit too, because no kill reaches it during a partition.
        return task.toBuilder()
                .maxCompletionTime(limit.map(Duration::ofSeconds))
                .files(savesOutputs(job.definition(), ordinal) ? filesOf(job) : Optional.empty())
                .build();
    }

    /** An archive keeps the logs and results of the indexes as the slot's outputs. */
    private TaskInfo asSlot(TaskInfo task) {
        var labels = new TreeMap<>(task.labels());
        labels.put(TaskMailbox.LABEL, "true");
        var outputs = new TaskFiles(List.of(), List.of(SlotScript.DIRECTORY));
        return task.toBuilder()
                .labels(labels)
                .files(Optional.of(outputs).filter(any -> state.archived()))
                .build();
    }

    private static List<String> earlierSteps(Step step) {
        return step.dependencies().stream()
                .map(name -> step.workflow() + "--" + name)
                .toList();
    }

    private static boolean savesOutputs(JobDefinition job, int ordinal) {
        return job.options()
                .outputsFrom()
                .map(index -> index == job.work().range().index(ordinal))
                .orElse(true);
    }

    private static boolean usesFiles(JobDefinition job) {
        return job.step().isPresent() || !job.outputs().isEmpty();
    }

    private Optional<TaskFiles> filesOf(Job job) {
        var exchanged = files.computeIfAbsent(job, new StepFiles(state)::of);
        paths += exchanged
                .map(both -> both.inputs().size() + both.outputs().size())
                .orElse(0);
        return exchanged;
    }

    /** A step or a job with outputs starts in its sandbox in Docker too, so that the relative paths of its files mean the same. */
    private static String command(JobDefinition job, int ordinal) {
        var line = job.reuse() ? SlotScript.program(job) : job.work().command(ordinal);
        boolean enterSandbox = usesFiles(job)
                && job.spec().image().isPresent()
                && job.spec().container().orElseThrow().parameters().stream()
                        .noneMatch(option -> option.key().equals("workdir"));
        return enterSandbox ? "cd \"$MESOS_SANDBOX\" || exit; " + line : line;
    }

    private static Map<String, String> variables(Job job, int ordinal, TaskId taskId) {
        var work = job.definition().work();
        var variables = new HashMap<>(work.parameters(ordinal));
        var step = job.definition().step();
        for (var variable : JobVariable.values()) {
            Optional<?> value = switch (variable) {
                case MOORAGE_JOB -> Optional.of(job.id());
                case MOORAGE_INDEX -> Optional.of(work.range().index(ordinal));
                case MOORAGE_COUNT -> Optional.of(job.tasks());
                case MOORAGE_TRY -> Optional.of(job.tries(ordinal) + 1);
                case MOORAGE_TASK_ID -> Optional.of(taskId.value());
                case MOORAGE_WORKFLOW -> step.map(one -> one.workflow());
                case MOORAGE_STEP -> step.map(one -> one.name());
            };
            value.ifPresent(set -> variables.put(variable.name(), set.toString()));
        }
        if (job.definition().reuse()) {
            // The slot sets these for each index. Its file templates must not see those of the first.
            variables.keySet().removeAll(work.parameters(ordinal).keySet());
            variables.remove(JobVariable.MOORAGE_INDEX.name());
            variables.remove(JobVariable.MOORAGE_TRY.name());
        }
        return variables;
    }
}
