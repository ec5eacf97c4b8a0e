package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.DockerOptions;
import io.moorage.api.ImageResolution;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskMailbox;
import io.moorage.api.demand.SharingLabels;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.batch.model.JobVariable;
import io.moorage.batch.model.Step;
import io.moorage.batch.slot.Slot;
import io.moorage.batch.slot.SlotScript;
import io.moorage.framework.model.ImageTag;
import io.moorage.framework.model.SandboxCommand;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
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
        var given = job.definition().spec().command();
        var task = builder.apply(variables(job, ordinal, taskId))
                .command(given.shell() ? TaskCommand.ofShell(command(job.definition(), ordinal)) : given)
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
        if (job.definition().options().pinsImage()) {
            task = ImageTag.pin(task, job.imageDigest(), ImageResolution.NEWEST);
        }
        var built = task.toBuilder().labels(labels(job.definition(), ordinal));
        if (slot.isPresent()) {
            // An archive keeps the logs and results of the indexes as the slot's outputs.
            var outputs = new TaskFiles(List.of(), List.of(SlotScript.DIRECTORY));
            return built.files(Optional.of(outputs).filter(any -> state.archived()))
                    .build();
        }
        // The agent enforces the limit too, because no kill reaches it during a partition.
        return built.maxCompletionTime(job.definition().timeoutSeconds().map(Duration::ofSeconds))
                .files(
                        usesFiles(job.definition()) && job.definition().savesOutputs(ordinal)
                                ? filesOf(job)
                                : Optional.empty())
                .build();
    }

    private static SortedMap<String, String> labels(JobDefinition job, int ordinal) {
        var labels = new TreeMap<String, String>();
        if (job.gang()) {
            labels.put(SharingLabels.GANG, job.id());
        }
        if (job.reuse()) {
            labels.put(TaskMailbox.LABEL, "true");
        }
        if (job.savesOutputs(ordinal) && !job.needsAllOutputs(ordinal)) {
            labels.put(TaskFiles.OPTIONAL_LABEL, "true");
        }
        if (job.spec().image().isPresent()) {
            labels.put(DockerOptions.LARGE_SHM_LABEL, "true");
        }
        return labels;
    }

    private static List<String> earlierSteps(Step step) {
        return step.dependencies().stream()
                .map(name -> step.workflow() + "--" + name)
                .toList();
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

    private static String command(JobDefinition job, int ordinal) {
        var line = job.reuse() ? SlotScript.program(job) : job.work().command(ordinal);
        return usesFiles(job) ? SandboxCommand.inSandbox(job.spec(), line) : line;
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
        // Python buffers output to a file, so it would appear late, and never if the task is killed.
        variables.putIfAbsent("PYTHONUNBUFFERED", "1");
        return variables;
    }
}
