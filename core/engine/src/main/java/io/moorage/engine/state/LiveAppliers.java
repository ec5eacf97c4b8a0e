package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorKey;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.LiveChange.AgentDisconnected;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.LiveChange.AgentResourcesChanged;
import io.moorage.engine.change.LiveChange.AskedAgain;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.LiveChange.FiltersExpired;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.FrameworkDropped;
import io.moorage.engine.change.LiveChange.FrameworkRemoved;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.LiveChange.InverseOfferAnswered;
import io.moorage.engine.change.LiveChange.InverseOfferEnded;
import io.moorage.engine.change.LiveChange.InverseOfferMade;
import io.moorage.engine.change.LiveChange.InverseStandingForgotten;
import io.moorage.engine.change.LiveChange.NominationEnded;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersLeft;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.change.LiveChange.OffersUnanswered;
import io.moorage.engine.change.LiveChange.RecoverySettled;
import io.moorage.engine.change.LiveChange.RolesRevived;
import io.moorage.engine.change.LiveChange.RolesSuppressed;
import io.moorage.engine.change.LiveChange.TaskAccepted;
import io.moorage.engine.change.LiveChange.TaskForgotten;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.link.RunningExecutor;
import java.time.Instant;
import java.util.Optional;
import org.pcollections.HashTreePMap;

/**
 * The only makers of a new {@link Live}: one per live change, total and deterministic. They read {@link Decided} for the slot
 * of an agent and the description of a framework, and write nothing of it.
 */
public final class LiveAppliers {
    private LiveAppliers() {}

    public static Live apply(Decided decided, Live live, LiveChange change) {
        var draft = new LiveDraft(decided, live);
        switch (change) {
            case EpochStarted started -> epochStarted(draft, started);
            case RecoverySettled settled -> draft.awaited = draft.awaited.minus(settled.agentId());
            case AgentConnected connected -> agentConnected(draft, connected);
            case AgentDisconnected disconnected -> agentDisconnected(draft, disconnected);
            case AgentResourcesChanged changed ->
                draft.agent(changed.agentId(), agent -> agent.info = agent.info.with(changed.resources()));
            case LiveChange.VolumesReported reported ->
                draft.agent(reported.agentId(), agent -> agent.volumes = Optional.of(reported.volumes()));
            case LiveChange.VolumeDiskReserved reserved ->
                draft.agent(reserved.agentId(), agent -> agent.volumeDiskMib = reserved.mib());
            case LiveChange.DiskMeasured measured ->
                draft.agent(measured.agentId(), agent -> agent.disk = Optional.of(measured.account()));
            case LiveChange.ReclaimEstimated estimated ->
                draft.agent(estimated.agentId(), agent -> agent.estimate = estimated.estimate());
            case AgentRemoved removed -> agentRemoved(draft, removed.agentId());
            case FrameworkConnected connected -> frameworkConnected(draft, connected);
            case FrameworkUpdated updated ->
                draft.framework(updated.frameworkId(), framework -> framework.info = updated.info());
            case FrameworkDropped dropped ->
                draft.framework(dropped.frameworkId(), framework -> framework.incarnation = Optional.empty());
            case FrameworkRemoved removed -> draft.frameworks = draft.frameworks.minus(removed.frameworkId());
            case OffersMade made -> draft.offers = draft.offers.plus(made);
            case OffersShared shared -> draft.offers = draft.offers.with(shared);
            case OffersLeft left -> draft.offers = draft.offers.without(left);
            case OfferEnded ended -> draft.offers = draft.offers.minus(ended.offerId());
            case FilterSet set -> {} // filters are the allocation's alone, and end with its leader
            case FiltersExpired expired -> {}
            case OffersUnanswered silent -> {} // who is asked first, too
            case AskedAgain again -> {}
            case RolesSuppressed suppressed ->
                draft.framework(
                        suppressed.frameworkId(),
                        framework -> framework.suppressed = framework.suppressed.plusAll(suppressed.roles()));
            case RolesRevived revived -> {
                draft.framework(
                        revived.frameworkId(),
                        framework -> framework.suppressed = framework.suppressed.minusAll(revived.roles()));
                draft.inverseOffers = draft.inverseOffers.revived(revived.frameworkId());
            }
            case TasksLaunched launched -> tasksLaunched(draft, launched);
            case TaskAccepted accepted ->
                draft.task(
                        accepted.agentId(),
                        accepted.task(),
                        (agent, task) -> Optional.of(new LiveTask(
                                task.key(),
                                task.info(),
                                task.role(),
                                task.agentId(),
                                task.latest(),
                                task.status(),
                                true,
                                task.runningSince())));
            case LiveChange.ExecutorAdded added -> executorAdded(draft, added.agentId(), added.executor());
            case LiveChange.ExecutorRemoved removed -> executorRemoved(draft, removed.agentId(), removed.executor());
            case TaskUpdated updated -> taskUpdated(draft, updated);
            case TaskForgotten forgotten -> taskForgotten(draft, forgotten);
            case AgentNominated nominated -> {} // likewise
            case NominationEnded ended -> {}
            case LiveChange.ResourcesWithheld c -> {}
            case LiveChange.RolesPaused c -> {}
            case LiveChange.RevocableKept c -> {}
            case InverseOfferMade made -> draft.inverseOffers = draft.inverseOffers.plus(made);
            case InverseOfferAnswered answered -> draft.inverseOffers = draft.inverseOffers.with(answered);
            case InverseOfferEnded ended ->
                draft.inverseOffers = draft.inverseOffers.unanswered(ended.agentId(), ended.frameworkId());
            case InverseStandingForgotten forgotten ->
                draft.inverseOffers = draft.inverseOffers.without(forgotten.agentId(), forgotten.frameworkId());
        }
        return draft.build();
    }

    private static void epochStarted(LiveDraft draft, EpochStarted started) {
        draft.epoch = Optional.of(started.epoch());
        draft.offers = OutstandingOffers.of(started.epoch());
        draft.inverseOffers = InverseOffers.of(started.epoch());
        draft.awaited = HashTreePMap.from(started.awaited());
    }

    private static void agentConnected(LiveDraft draft, AgentConnected change) {
        // The account is kept, so that a full disk remains one problem when the agent registers again.
        var disk = draft.findAgent(change.agentId()).flatMap(LiveAgent::disk);
        agentRemoved(draft, change.agentId());
        draft.addAgent(change, disk);
        for (var reported : change.tasks()) {
            var key = new TaskKey(reported.frameworkId(), reported.task().taskId());
            draft.addTask(new LiveTask(
                    key,
                    reported.task(),
                    reported.role().orElseGet(() -> draft.firstRole(key.frameworkId())),
                    change.agentId(),
                    reported.state(),
                    reported.status(),
                    true,
                    reported.runningSince().or(() -> runningAt(reported.status()))));
        }
    }

    private static void agentDisconnected(LiveDraft draft, AgentDisconnected change) {
        draft.agent(change.agentId(), agent -> agent.disconnectedAt = Optional.of(change.at()));
    }

    static void agentRemoved(LiveDraft draft, AgentId agentId) {
        draft.findAgent(agentId).ifPresent(agent -> {
            agent.tasks().keySet().forEach(task -> taskForgotten(draft, new TaskForgotten(task, agentId)));
            agent.executors().keySet().forEach(executor -> executorRemoved(draft, agentId, executor));
            draft.dropAgent(agent);
        });
    }

    private static void frameworkConnected(LiveDraft draft, FrameworkConnected change) {
        draft.framework(change.frameworkId(), framework -> {
            framework.info = change.info();
            framework.incarnation = Optional.of(change.incarnation());
            framework.suppressed = framework.suppressed.minusAll(framework.suppressed);
        });
        draft.inverseOffers = draft.inverseOffers.revived(change.frameworkId());
    }

    private static void tasksLaunched(LiveDraft draft, TasksLaunched change) {
        var tasks = change.tasks().stream()
                .map(task -> new LiveTask(
                        new TaskKey(change.frameworkId(), task.taskId()),
                        task,
                        change.role(),
                        change.agentId(),
                        TaskState.TASK_STAGING,
                        Optional.empty(),
                        false,
                        Optional.empty()))
                .toList();
        draft.addTasks(change.agentId(), change.frameworkId(), tasks, change.resources());
    }

    private static void taskUpdated(LiveDraft draft, TaskUpdated change) {
        draft.task(change.agentId(), change.task(), (agent, task) -> {
            if (task.latest().terminal()) {
                return Optional.of(withStatus(task, task.latest(), change));
            }
            if (change.latest().terminal()) {
                draft.release(agent, task);
            }
            return Optional.of(withStatus(task, change.latest(), change));
        });
    }

    private static LiveTask withStatus(LiveTask task, TaskState latest, TaskUpdated change) {
        return new LiveTask(
                task.key(),
                task.info(),
                task.role(),
                task.agentId(),
                latest,
                change.status().isPresent() ? change.status() : task.status(),
                true,
                task.runningSince().or(() -> runningAt(change.status())));
    }

    private static Optional<Instant> runningAt(Optional<TaskStatus> status) {
        return status.filter(known -> known.state() == TaskState.TASK_RUNNING).map(TaskStatus::timestamp);
    }

    private static void taskForgotten(LiveDraft draft, TaskForgotten change) {
        draft.task(change.agentId(), change.task(), (agent, task) -> {
            if (!task.latest().terminal()) {
                draft.release(agent, task);
            }
            draft.framework(task.key().frameworkId(), framework -> {
                // The framework may have reused the id on another agent.
                if (change.agentId().equals(framework.tasks.get(task.key().taskId()))) {
                    framework.tasks = framework.tasks.minus(task.key().taskId());
                }
            });
            return Optional.empty();
        });
    }

    private static void executorAdded(LiveDraft draft, AgentId agentId, RunningExecutor executor) {
        var held = executor.info().resources();
        draft.agent(agentId, agent -> {
            agent.executors = agent.executors.plus(executor.key(), executor);
            agent.used = agent.used.plus(held);
        });
        draft.framework(executor.frameworkId(), framework -> framework.used = framework.used.plus(held.scalars()));
    }

    private static void executorRemoved(LiveDraft draft, AgentId agentId, ExecutorKey key) {
        draft.findAgent(agentId).map(agent -> agent.executors().get(key)).ifPresent(executor -> {
            var held = executor.info().resources();
            draft.agent(agentId, agent -> {
                agent.executors = agent.executors.minus(key);
                agent.used = agent.used.minus(held);
            });
            draft.framework(key.frameworkId(), framework -> framework.used = framework.used.minus(held.scalars()));
        });
    }
}
