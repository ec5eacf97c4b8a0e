package io.moorage.agent.engine;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.ContainerId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.link.RegistryPosition;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSet;

/** The only code that changes an {@link AgentImage}: one branch per record, the same in life and at replay. */
final class JournalApplier {
    private JournalApplier() {}

    static AgentImage apply(AgentImage image, JournalRecord record) {
        return switch (record) {
            case JournalRecord.AgentNamed named ->
                change(image, draft -> {
                    draft.agentId = Optional.of(named.agentId());
                    draft.clusterId = Optional.of(named.clusterId());
                });
            case JournalRecord.EpochSeen seen ->
                change(image, draft -> {
                    draft.epoch = Optional.of(seen.epoch());
                    draft.position = seen.position();
                });
            case JournalRecord.ResourcesStated stated ->
                change(image, draft -> {
                    draft.agentVersion = stated.agentVersion();
                    draft.resources = stated.resources();
                });
            case JournalRecord.ResourcesConverted said -> change(image, draft -> draft.converted = said.converted());
            case JournalRecord.DrainSaid said -> change(image, draft -> draft.drain = said.config());
            case JournalRecord.MarkedGone said -> change(image, draft -> draft.gone = true);
            case JournalRecord.BootSeen seen -> change(image, draft -> draft.bootId = Optional.of(seen.bootId()));
            case JournalRecord.LaunchAccepted accepted -> {
                var held = HeldTask.launched(accepted.config(), accepted.terms());
                yield image.task(held.key()).isPresent() ? image : put(image, held);
            }
            case JournalRecord.LaunchRefused refused ->
                queue(
                        image,
                        HeldTask.unknown(refused.frameworkId(), refused.task().taskId())
                                .withTask(refused.task()),
                        new JournalRecord.StatusQueued(refused.frameworkId(), refused.status()));
            case JournalRecord.ContainerStarted started ->
                image.task(started.frameworkId(), started.taskId())
                        .map(held -> put(image, held.started(started.pid(), started.ip(), started.at())))
                        .orElse(image);
            case JournalRecord.StatusQueued queued ->
                queue(
                        image,
                        HeldTask.unknown(queued.frameworkId(), queued.status().taskId()),
                        queued);
            case JournalRecord.StatusAcknowledged acknowledged -> acknowledge(image, acknowledged);
            case JournalRecord.KillAsked asked ->
                image.task(asked.frameworkId(), asked.taskId())
                        .map(held -> put(image, held.killBy(asked.deadline())))
                        .orElse(image);
            case JournalRecord.TimeRanOut out ->
                image.task(out.frameworkId(), out.taskId())
                        .map(held -> put(image, held.outOfTime(out.at())))
                        .orElse(image);
            case JournalRecord.Evicted evicted ->
                change(image, draft -> draft.evictions = draft.evictions.plus(evicted.containerId(), evicted.cause()));
            case JournalRecord.FrameworkShutdownAsked asked -> shutdown(image, asked.frameworkId());
            case JournalRecord.EndTold told -> endTold(image, new TaskKey(told.frameworkId(), told.taskId()));
            case JournalRecord.ContainerEnded ended -> remove(image, ended.frameworkId(), ended.taskId());
            case JournalRecord.FrameworkShutDown done ->
                change(image, draft -> draft.shuttingDown = draft.shuttingDown.minus(done.frameworkId()));
            case JournalRecord.ExecutorHeld held -> putExecutor(image, held.executor());
            case JournalRecord.ExecutorEnded ended -> removeExecutor(image, ended.containerId());
            case JournalRecord.TaskHeld held -> put(image, held.held());
        };
    }

    /** A terminal state is the last word: whatever comes after it is ignored, as in Mesos. */
    private static AgentImage queue(AgentImage image, HeldTask ifUnknown, JournalRecord.StatusQueued queued) {
        var held = image.task(ifUnknown.key()).orElse(ifUnknown);
        return held.state().terminal() ? image : put(image, held.queued(queued.status()));
    }

    private static AgentImage acknowledge(AgentImage image, JournalRecord.StatusAcknowledged acknowledged) {
        var known = image.task(acknowledged.frameworkId(), acknowledged.taskId());
        var uuid = known.flatMap(HeldTask::head).flatMap(TaskStatus::uuid);
        if (known.isEmpty() || !uuid.equals(Optional.of(acknowledged.uuid()))) {
            return image;
        }
        var held = known.orElseThrow();
        var rest = held.withPending(held.pending().subList(1, held.pending().size()));
        return rest.live() || !rest.pending().isEmpty()
                ? put(image, rest)
                : remove(image, rest.frameworkId(), rest.taskId());
    }

    private static AgentImage shutdown(AgentImage image, FrameworkId frameworkId) {
        var after = change(image, draft -> draft.shuttingDown = draft.shuttingDown.plus(frameworkId));
        for (var held : image.heldTasks(frameworkId).toList()) {
            after = silence(after, held);
        }
        return after;
    }

    private static AgentImage endTold(AgentImage image, TaskKey task) {
        return image.task(task)
                .map(held ->
                        silence(held.live() ? change(image, draft -> draft.told = draft.told.plus(task)) : image, held))
                .orElse(image);
    }

    /** What waits to be acknowledged is forgotten, and with it what has ended. */
    private static AgentImage silence(AgentImage image, HeldTask held) {
        return held.live() ? put(image, held.withPending(List.of())) : remove(image, held.frameworkId(), held.taskId());
    }

    private static AgentImage put(AgentImage image, HeldTask held) {
        var before = image.task(held.key());
        var ofFramework = image.tasks().getOrDefault(held.frameworkId(), HashTreePMap.empty());
        return change(image, draft -> {
            draft.used = used(image.used(), before, Optional.of(held));
            draft.tasks = image.tasks().plus(held.frameworkId(), ofFramework.plus(held.taskId(), held));
            draft.containers = containers(image, before, Optional.of(held));
            draft.executors = executors(image, before, Optional.of(held));
            draft.taskCount += before.isPresent() ? 0 : 1;
        });
    }

    private static AgentImage remove(AgentImage image, FrameworkId frameworkId, TaskId taskId) {
        var before = image.task(frameworkId, taskId);
        var ofFramework = image.tasks().get(frameworkId);
        if (before.isEmpty() || ofFramework == null) {
            return image;
        }
        var rest = ofFramework.minus(taskId);
        return change(image, draft -> {
            draft.used = used(image.used(), before, Optional.empty());
            draft.tasks = rest.isEmpty()
                    ? image.tasks().minus(frameworkId)
                    : image.tasks().plus(frameworkId, rest);
            draft.containers = containers(image, before, Optional.empty());
            draft.executors = executors(image, before, Optional.empty());
            draft.taskCount--;
            draft.told = draft.told.minus(new TaskKey(frameworkId, taskId));
        });
    }

    private static Resources used(Resources used, Optional<HeldTask> before, Optional<HeldTask> after) {
        boolean held = before.filter(HeldTask::live).isPresent();
        boolean holds = after.filter(HeldTask::live).isPresent();
        if (held == holds) {
            return used;
        }
        var amount =
                (held ? before : after).flatMap(HeldTask::task).orElseThrow().resources();
        return held ? used.minus(amount) : used.plus(amount);
    }

    private static PMap<ContainerId, HeldTask> containers(
            AgentImage image, Optional<HeldTask> before, Optional<HeldTask> after) {
        var others = before.flatMap(HeldTask::container)
                .map(config -> image.containers().minus(config.containerId()))
                .orElse(image.containers());
        return after.filter(held -> held.live() && !held.hosted())
                .map(held -> others.plus(held.containerId(), held))
                .orElse(others);
    }

    private static AgentImage putExecutor(AgentImage image, HeldExecutor executor) {
        return change(removeExecutor(image, executor.containerId()), draft -> {
            draft.evictions = image.evictions();
            draft.executors = draft.executors.plus(executor.containerId(), executor);
            draft.used = draft.used.plus(executor.info().resources());
        });
    }

    private static AgentImage removeExecutor(AgentImage image, ContainerId id) {
        var executor = image.executors().get(id);
        return executor == null
                ? image
                : change(image, draft -> {
                    draft.executors = draft.executors.minus(id);
                    draft.used = draft.used.minus(executor.info().resources());
                });
    }

    private static PMap<ContainerId, HeldExecutor> executors(
            AgentImage image, Optional<HeldTask> before, Optional<HeldTask> after) {
        if (before.filter(HeldTask::live).isPresent()
                == after.filter(HeldTask::live).isPresent()) {
            return image.executors();
        }
        return after.or(() -> before)
                .flatMap(HeldTask::executorKey)
                .flatMap(image::executor)
                .map(executor -> image.executors()
                        .plus(executor.containerId(), executor.using(used(executor.used(), before, after))))
                .orElse(image.executors());
    }

    private static AgentImage change(AgentImage image, Consumer<Draft> change) {
        var draft = new Draft(image);
        change.accept(draft);
        for (var id : draft.evictions.keySet()) {
            if (!draft.containers.containsKey(id) && !draft.executors.containsKey(id)) {
                draft.evictions = draft.evictions.minus(id);
            }
        }
        return draft.build();
    }

    /** An image under change. */
    private static final class Draft {
        private Optional<AgentId> agentId;
        private Optional<ClusterId> clusterId;
        private Optional<Epoch> epoch;
        private Optional<RegistryPosition> position;
        private Optional<String> bootId;
        private long agentVersion;
        private Resources resources;
        private Resources converted;
        private Resources used;
        private PMap<FrameworkId, PMap<TaskId, HeldTask>> tasks;
        private PMap<ContainerId, HeldTask> containers;
        private PMap<ContainerId, HeldExecutor> executors;
        private PMap<ContainerId, String> evictions;
        private int taskCount;
        private PSet<FrameworkId> shuttingDown;
        private PSet<TaskKey> told;
        private Optional<DrainConfig> drain;
        private boolean gone;

        Draft(AgentImage image) {
            agentId = image.agentId();
            clusterId = image.clusterId();
            epoch = image.epoch();
            position = image.position();
            bootId = image.bootId();
            agentVersion = image.agentVersion();
            resources = image.resources();
            converted = image.converted();
            used = image.used();
            tasks = image.tasks();
            containers = image.containers();
            executors = image.executors();
            evictions = image.evictions();
            taskCount = image.taskCount();
            shuttingDown = image.shuttingDown();
            told = image.told();
            drain = image.drain();
            gone = image.gone();
        }

        AgentImage build() {
            return new AgentImage(
                    agentId,
                    clusterId,
                    epoch,
                    position,
                    bootId,
                    agentVersion,
                    resources,
                    converted,
                    used,
                    tasks,
                    containers,
                    executors,
                    evictions,
                    taskCount,
                    shuttingDown,
                    told,
                    drain,
                    gone);
        }
    }
}
