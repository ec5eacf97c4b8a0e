package io.moorage.engine.command.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OperationState;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.Operation;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.tasks.OperationStatuses;
import io.moorage.engine.command.tasks.Statuses;
import io.moorage.engine.command.volumes.ConvertResourcesHandler;
import io.moorage.engine.command.volumes.OperationValidation;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.volumes.VolumeLaunches;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.pcollections.HashTreePMap;

/**
 * What one accept makes of its offers: each operation against what those before it left. The agent hears of all conversions
 * first and then of all tasks, which comes to the same, for no conversion takes what a task holds.
 */
final class OfferUse {
    private final View view;
    private final Result.Draft draft;
    private final FrameworkId frameworkId;
    private final Role role;
    private final LiveAgent agent;
    private final Map<TaskId, String> faults;
    private final Instant now;
    private final ExecutorLaunches executors;
    private final DeviceChoice devices;
    private final VolumeLaunches volumes;
    private final Map<TaskId, AgentId> tasks;
    private final List<TaskInfo> launched = new ArrayList<>();
    private final Set<TaskId> taken = new HashSet<>();
    private Resources total;
    private Resources left;
    private Resources fresh = Resources.NONE;
    private Resources destroyed = Resources.NONE;

    OfferUse(
            View view,
            Result.Draft draft,
            FrameworkId frameworkId,
            Role role,
            LiveAgent agent,
            Resources offered,
            Devices free,
            VolumeLaunches volumes,
            Map<TaskId, String> faults,
            Instant now) {
        this.view = view;
        this.draft = draft;
        this.frameworkId = frameworkId;
        this.role = role;
        this.agent = agent;
        this.faults = faults;
        this.now = now;
        tasks = view.live().framework(frameworkId).map(LiveFramework::tasks).orElse(HashTreePMap.empty());
        total = agent.info().resources();
        left = offered;
        devices = new DeviceChoice(agent.id(), free);
        this.volumes = volumes;
        executors = new ExecutorLaunches(agent, frameworkId, role);
    }

    void apply(List<Operation> operations, Requester requester, TaskValidation validation, AlikeTasks alike) {
        for (var operation : operations) {
            switch (operation) {
                case SchedulerCall.LaunchGroup group -> launchGroup(group, validation, alike);
                case Convert convert -> convert(convert);
                case Launch launch -> launch.tasks().forEach(task -> launch(task, validation, alike));
            }
        }
        if (!total.equals(agent.info().resources())) {
            ConvertResourcesHandler.converted(draft, agent, total);
        }
        volumes.store(draft);
        if (!launched.isEmpty()) {
            var held = Resources.sum(launched.stream().map(TaskInfo::resources).toList());
            executors
                    .added()
                    .values()
                    .forEach(executor -> draft.change(new LiveChange.ExecutorAdded(agent.id(), executor)));
            draft.change(new TasksLaunched(frameworkId, role, agent.id(), launched, held));
            var terms = LaunchTerms.of(role, framework())
                    .withStartingState(view.usesMesosApi(frameworkId))
                    .withGrants(requester.hostGrants(role, launched));
            draft.effect(new SendToAgent(
                    agent.session(),
                    new ToAgent.Launch(
                            frameworkId,
                            agent.agentVersion(),
                            launched,
                            terms,
                            List.copyOf(executors.added().keySet()))));
        }
    }

    /** What no operation used. */
    Resources left() {
        return left;
    }

    /** What operations made and none after them used: it goes back without a filter. */
    Resources fresh() {
        return left.intersect(fresh);
    }

    /** Shared volumes that are no more; others may be offered them still. */
    Resources destroyed() {
        return destroyed;
    }

    private Resources used() {
        return agent.used()
                .plus(Resources.sum(launched.stream().map(TaskInfo::resources).toList()));
    }

    private FrameworkInfo framework() {
        return view.decided().framework(frameworkId).orElseThrow().info();
    }

    private void convert(Convert convert) {
        var change = convert.change();
        var ofAgent = view.decided().clusterResources().without(left);
        var problem = OperationValidation.problem(change, role, framework(), ofAgent, total);
        if (problem.isEmpty() && change instanceof ResourceOperation.Destroy destroy) {
            problem = OperationValidation.stillUsed(destroy, used());
        }
        problem = problem.or(() -> OperationStatuses.unheard(view, frameworkId, convert));
        if (problem.isPresent()) {
            OperationStatuses.failed(
                    view,
                    draft,
                    frameworkId,
                    convert,
                    OperationState.OPERATION_ERROR,
                    problem.get(),
                    Optional.of(agent.id()));
        } else {
            left = left.apply(change);
            total = total.apply(change);
            fresh = fresh.minusUpTo(change.consumed()).plus(change.converted());
            if (change instanceof ResourceOperation.Destroy destroy) {
                destroyed = destroyed.plus(destroy.volumes().shared());
            }
            OperationStatuses.finished(view, draft, frameworkId, convert, agent.id(), now);
        }
    }

    private void launch(TaskInfo task, TaskValidation validation, AlikeTasks alike) {
        var wrong = task.group().isEmpty()
                ? problem(task, validation, left)
                : Optional.of("Task '%s' names a group. Launch it with LaunchGroup."
                        .formatted(task.taskId().value()));
        if (wrong.isEmpty()) {
            acceptIfRoom(List.of(task), alike);
        } else {
            reject(task, StatusReason.TASK_INVALID, wrong.get());
        }
    }

    private void launchGroup(SchedulerCall.LaunchGroup group, TaskValidation validation, AlikeTasks alike) {
        var ids = List.copyOf(group.tasks().stream().map(TaskInfo::taskId).toList());
        var members = new ArrayList<TaskInfo>();
        var wrong = ids.stream()
                .map(faults::get)
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> ExecutorLaunches.groupProblem(group));
        var rest = left;
        for (int i = 0; i < ids.size() && wrong.isEmpty(); i++) {
            var member = group.tasks().get(i).toBuilder()
                    .executor(Optional.of(group.executor()))
                    .group(ids)
                    .build();
            members.add(member);
            wrong = problem(member, validation, rest);
            rest = wrong.isEmpty() ? rest.beside(member.resources()) : rest;
        }
        wrong.ifPresentOrElse(
                message -> group.tasks().forEach(task -> reject(task, StatusReason.TASK_GROUP_INVALID, message)),
                () -> acceptIfRoom(members, alike));
    }

    private Optional<String> problem(TaskInfo task, TaskValidation validation, Resources available) {
        var known = tasks.get(task.taskId());
        boolean isTaken = !taken.add(task.taskId())
                || (known != null
                        && view.task(new TaskKey(frameworkId, task.taskId()), known)
                                .isPresent());
        return Optional.ofNullable(faults.get(task.taskId()))
                .or(() -> validation.problem(task, agent.id(), isTaken, available, allowsShares(task)))
                .or(() -> devices.problem(task, hasOwnContainer(task)))
                .or(() -> executors.problem(task, available))
                .or(() -> RuntimeValidation.problem(task, agent.info()))
                .or(() -> view.capabilities().launchProblem(task, LaunchTerms.of(role, framework()), agent.info()));
    }

    /** Mesos has no shares of GPUs. */
    private boolean allowsShares(TaskInfo task) {
        return devices.anyIn(task.resources()) && !view.usesMesosApi(frameworkId);
    }

    /** Returns whether the units that a task requests are all that its container gets. */
    private boolean hasOwnContainer(TaskInfo task) {
        return task.executor()
                .filter(ExecutorInfo::custom)
                .map(executor ->
                        task.group().isEmpty() && executors.isNew(executor) && !devices.anyIn(executor.resources()))
                .orElse(true);
    }

    private void acceptIfRoom(List<TaskInfo> together, AlikeTasks alike) {
        var lack = devices.lack(together);
        long volumeMib = 0;
        if (lack.isEmpty() && mountsVolumes(together)) {
            volumeMib = -volumes.addedMib();
            var rejection = volumes.take(together, launched);
            volumeMib += volumes.addedMib();
            if (rejection.isPresent() && !rejection.get().temporary()) {
                together.forEach(task ->
                        reject(task, StatusReason.TASK_INVALID, rejection.get().message()));
                return;
            }
            lack = rejection.map(VolumeLaunches.Rejection::message);
        }
        for (var task : together) {
            if (lack.isEmpty()) {
                accept(alike.of(devices.place(volumes.bind(task), hasOwnContainer(task))));
            } else {
                var state = Statuses.legacy(TaskState.TASK_DROPPED, view.partitionAware(frameworkId));
                Outbox.update(
                        view,
                        draft,
                        frameworkId,
                        Statuses.of(
                                task.taskId(),
                                state,
                                StatusReason.INVALID_OFFERS,
                                lack.get(),
                                Optional.of(agent.id()),
                                now));
            }
        }
        if (volumeMib > 0) {
            left = left.minusUpTo(Resources.of(0, 0, (double) volumeMib));
        }
    }

    private static boolean mountsVolumes(List<TaskInfo> tasks) {
        for (var task : tasks) {
            if (!task.volumes().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private void accept(TaskInfo task) {
        left = left.beside(task.resources());
        task.executor().map(executors::add).ifPresent(taken -> {
            left = left.beside(taken);
            devices.take(taken);
        });
        launched.add(task);
    }

    private void reject(TaskInfo task, StatusReason reason, String message) {
        Outbox.update(
                view,
                draft,
                frameworkId,
                Statuses.of(task.taskId(), TaskState.TASK_ERROR, reason, message, Optional.of(agent.id()), now));
    }
}
