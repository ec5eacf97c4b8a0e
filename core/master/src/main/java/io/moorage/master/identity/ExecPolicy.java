package io.moorage.master.identity;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveTask;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides who may run commands in a container, for {@code moor exec} and for the agents' container calls alike. */
public final class ExecPolicy {
    /** Any command in a task can do all of these, so each one that has rules must allow it. */
    private static final Set<Action> MESOS_ACTIONS = EnumSet.range(Action.LAUNCH_SESSION_AS_USER, Action.REMOVE_NESTED);

    private ExecPolicy() {}

    /**
     * The container to enter.
     *
     * @param plugin present if the framework is a plugin
     * @param role the role that holds its resources, if known
     * @param user the user that its command specifies; empty counts as root
     */
    public record Container(FrameworkInfo framework, Optional<PluginId> plugin, Optional<Role> role, String user) {}

    /** Returns the user of a task's container; empty if the task names none. */
    public static String user(TaskInfo task) {
        return task.executor()
                .filter(ExecutorInfo::custom)
                .map(ExecutorInfo::command)
                .orElse(task.command())
                .user()
                .orElse("");
    }

    /** Returns why the caller is denied. Besides {@code exec_tasks}, it must be able to view and launch such a task. */
    static Optional<String> denial(Acls acls, Caller caller, Container container) {
        if (caller.owner()) {
            return Optional.empty();
        }
        boolean shared = container.plugin().isPresent()
                && container.role().isPresent()
                && Tenancy.declaredBy(container.framework());
        if (caller.readOnly()
                || !(shared || caller.within(container.framework()))
                || !container.role().map(caller::within).orElse(true)) {
            return Optional.of("the token is read-only or restricted to other roles");
        }
        var user = container.user().isEmpty() ? "root" : container.user();
        var needed = new EnumMap<Action, String>(Action.class);
        needed.put(Action.EXEC_TASK, user);
        MESOS_ACTIONS.stream().filter(acls.rules()::containsKey).forEach(action -> needed.put(action, user));
        Stream.of(Action.VIEW_FRAMEWORK, Action.VIEW_TASK, Action.ACCESS_SANDBOX)
                .forEach(action -> needed.put(action, container.framework().user()));
        container
                .plugin()
                .ifPresentOrElse(
                        plugin -> needed.put(Action.USE_PLUGIN, plugin.value()),
                        () -> needed.put(Action.RUN_TASK, user));
        return needed.entrySet().stream()
                .filter(need -> !acls.allow(need.getKey(), caller.principal(), Optional.of(need.getValue())))
                .findFirst()
                .map(need ->
                        "the '%s' ACLs deny it".formatted(need.getKey().keys().getFirst()));
    }

    /**
     * Returns why the launch policy denies the caller. A tenant may enter only a container that it could have launched.
     *
     * @param container names a task, or the executor of one or more tasks
     */
    static Optional<String> launchDenial(LaunchPolicy policy, Caller caller, ClusterState state, TaskKey container) {
        var requester = Requester.of(caller.roles(), policy);
        if (caller.owner() || requester.equals(Requester.UNRESTRICTED)) {
            return Optional.empty();
        }
        var tasks = state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> runsIn(task, container))
                .toList();
        if (tasks.stream()
                .flatMap(task -> requester.rules(task.role()).stream())
                .anyMatch(rules -> !rules.exec())) {
            return Optional.of("launch policy rule 'exec' denies it");
        }
        if (!caller.confined()) {
            return Optional.empty();
        }
        return tasks.isEmpty()
                ? Optional.of("the container has no task")
                : tasks.stream()
                        .flatMap(task -> requester.violation(task.role(), task.info()).stream())
                        .findFirst()
                        .map(message -> "your token could not launch it (%s)".formatted(message));
    }

    private static boolean runsIn(LiveTask task, TaskKey container) {
        return task.key().equals(container)
                || (task.key().frameworkId().equals(container.frameworkId())
                        && task.info()
                                .executor()
                                .filter(executor -> executor.executorId()
                                        .value()
                                        .equals(container.taskId().value()))
                                .isPresent());
    }
}
