package io.moorage.engine.command;

import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.LaunchGroup;
import io.moorage.api.scheduler.SchedulerCall.Operation;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.state.DecidedFramework;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the launch policy to the operations of one accept. */
record LaunchAuthorization(View view, Result.Draft draft, SchedulerCallHandler.Caller caller, Role role, Instant now) {
    /** Returns the allowed operations with default users filled in, and reports TASK_ERROR for the other tasks. */
    List<Operation> filter(List<Operation> operations) {
        if (requester().rules(role).isEmpty() || admittedAtSubmission()) {
            return operations;
        }
        return operations.stream()
                .<Operation>flatMap(operation -> switch (operation) {
                    case Convert convert -> Stream.of(convert);
                    case Launch launch -> Stream.of(allowedTasks(launch));
                    case LaunchGroup group -> allowedGroup(group).stream();
                })
                .toList();
    }

    private Requester requester() {
        return Requester.of(caller.confinedTo(), view.config().launchPolicy());
    }

    private boolean admittedAtSubmission() {
        return caller.plugin().isPresent()
                && !view.config().launchPolicy().enforceStored()
                && view.framework(caller.frameworkId())
                        .filter(DecidedFramework::servesTenants)
                        .isPresent();
    }

    private Launch allowedTasks(Launch launch) {
        var allowed = new ArrayList<TaskInfo>();
        for (var given : launch.tasks()) {
            var task = requester().withDefaultUser(role, given);
            requester()
                    .violation(role, task)
                    .ifPresentOrElse(
                            message -> reject(task, StatusReason.TASK_UNAUTHORIZED, message), () -> allowed.add(task));
        }
        return new Launch(allowed);
    }

    private Optional<LaunchGroup> allowedGroup(LaunchGroup group) {
        var members = group.tasks().stream()
                .map(task ->
                        task.toBuilder().executor(Optional.of(group.executor())).build())
                .map(task -> requester().withDefaultUser(role, task))
                .toList();
        var violation = members.stream()
                .flatMap(task -> requester().violation(role, task).stream())
                .findFirst();
        if (violation.isPresent()) {
            members.forEach(task -> reject(task, StatusReason.TASK_GROUP_UNAUTHORIZED, violation.get()));
            return Optional.empty();
        }
        var executor = members.stream().findFirst().flatMap(TaskInfo::executor).orElse(group.executor());
        return Optional.of(new LaunchGroup(
                executor,
                group.tasks().stream()
                        .map(task -> requester().withDefaultUser(role, task))
                        .toList()));
    }

    private void reject(TaskInfo task, StatusReason reason, String message) {
        Outbox.update(
                view,
                draft,
                caller.frameworkId(),
                Statuses.of(task.taskId(), TaskState.TASK_ERROR, reason, message, Optional.of(task.agentId()), now));
    }
}
