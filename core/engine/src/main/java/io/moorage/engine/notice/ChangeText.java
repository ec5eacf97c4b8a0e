package io.moorage.engine.notice;

import io.moorage.api.AgentId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.MachineId;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.Decided;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The wording of changes. The functions supply the names of agents and frameworks. */
public record ChangeText(Function<AgentId, String> hostname, Function<FrameworkId, String> frameworkName) {
    private static final int MACHINES_NAMED_MAX = 5;

    /** Uses the names in a state, and the IDs of objects that it lacks. */
    public static ChangeText of(Decided state) {
        return new ChangeText(
                id -> state.agent(id).map(AdmittedAgent::hostname).orElse(id.value()),
                id -> state.framework(id)
                        .map(framework -> framework.info().name())
                        .orElse(id.value()));
    }

    /** Describes a change. Bookkeeping, such as offers and the entries of plugins, has no description. */
    public List<Notice> describe(Change change) {
        return switch (change) {
            case DurableChange durable -> durable(durable);
            case LiveChange live -> live(live);
        };
    }

    private List<Notice> durable(DurableChange change) {
        return switch (change) {
            case DurableChange.AgentAdmitted c ->
                info(Subject.Type.AGENT, c.agentId().value(), "Agent '%s' joined the cluster.".formatted(c.hostname()));
            case DurableChange.AgentReadmitted c ->
                agent(
                        c.agentId(),
                        false,
                        "rejoined the cluster" + (c.hostname().isPresent() ? " with a new hostname" : ""));
            case DurableChange.AgentMarkedUnreachable c -> agent(c.agentId(), true, "became unreachable");
            case DurableChange.AgentDeactivated c -> agent(c.agentId(), false, "was deactivated");
            case DurableChange.AgentDrainStarted c ->
                agent(
                        c.agentId(),
                        false,
                        "is draining: its tasks are being " + (c.moveUntil().isPresent() ? "moved" : "killed"));
            case DurableChange.AgentDrained c -> agent(c.agentId(), false, "is drained");
            case DurableChange.AgentMarkedGone c ->
                agent(
                        c.agentId(),
                        c.lostVolumes().isPresent(),
                        c.lostVolumes()
                                .map(count -> "was marked gone, and the data of its %d persistent volume%s is lost"
                                        .formatted(count, count == 1 ? "" : "s"))
                                .orElse("was marked gone"));
            case DurableChange.AgentReactivated c -> agent(c.agentId(), false, "was reactivated");
            case DurableChange.AgentTakenDown c -> agent(c.agentId(), false, "went down for maintenance");
            case DurableChange.ResourcesConverted c ->
                agent(c.agentId(), false, "had its reservations or volumes changed");
            case DurableChange.FrameworkTornDown c -> framework(c.frameworkId(), false, "was torn down");
            case DurableChange.FrameworkDisconnected c -> framework(c.frameworkId(), true, "disconnected");
            case DurableChange.KillIntended c ->
                List.of(task(c.task(), false, c.preemption().isPresent() ? "is being preempted." : "is being killed."));
            case DurableChange.PluginWanted c -> plugin(c.pluginId(), c.version() + " was installed");
            case DurableChange.PluginUnwanted c -> plugin(c.pluginId(), c.replaced() ? "was replaced" : "was removed");
            case DurableChange.PluginPlaced c ->
                plugin(c.pluginId(), c.outOfProcess() ? "moved to its own process" : "moved into the master");
            case DurableChange.PluginConfigured c -> plugin(c.pluginId(), "has new settings");
            case DurableChange.RoleQuotaSet c ->
                role(c.role(), "quota", c.quota().equals(Quota.NONE) ? "removed" : "set: " + c.quota());
            case DurableChange.RoleWeightSet c -> role(c.role(), "weight", "set to " + c.weight());
            case DurableChange.RolePrioritySet c ->
                role(
                        c.role(),
                        "priority",
                        c.priority()
                                .map(priority -> "set to " + priority.value())
                                .orElse("removed"));
            case DurableChange.MaintenanceScheduled c -> cluster("The maintenance schedule was changed.");
            case DurableChange.MachinesTakenDown c ->
                cluster("Maintenance started on %s.".formatted(machines(c.machines())));
            case DurableChange.MachinesBroughtUp c ->
                cluster("Maintenance finished on %s.".formatted(machines(c.machines())));
            case DurableChange.TokenIssued c
            when c.token().marksLogin() ->
                info(
                        Subject.Type.TOKEN,
                        c.token().id(),
                        "'%s' signed in.".formatted(c.token().principal()));
            case DurableChange.TokenIssued c ->
                info(
                        Subject.Type.TOKEN,
                        c.token().id(),
                        "Token '%s' was issued to '%s'."
                                .formatted(c.token().id(), c.token().principal()));
            case DurableChange.TokenRevoked c ->
                info(Subject.Type.TOKEN, c.id(), "Token '%s' was revoked.".formatted(c.id()));
            case DurableChange.VolumeSet c -> List.of();
            case DurableChange.VolumeForgotten c -> List.of();
            case DurableChange.SecretSet c ->
                info(
                        Subject.Type.SECRET,
                        c.secret().id().name(),
                        "Version %d of the %s was stored."
                                .formatted(
                                        c.secret().newest().number(), c.secret().id()));
            case DurableChange.SecretRemoved c ->
                info(Subject.Type.SECRET, c.id().name(), "The %s was removed.".formatted(c.id()));
            case DurableChange.RulesChanged c ->
                cluster("The rules were changed to version %d."
                        .formatted(c.rules().version()));
            case DurableChange.SecretKeyRotated c -> cluster("The encryption key of secrets was rotated.");
            case DurableChange.ClusterResourceSet c ->
                cluster("Cluster resource '%s' was %s."
                        .formatted(
                                c.name(),
                                c.total().map(total -> "set to " + total).orElse("removed")));
            case DurableChange.RestoreEditsAllowed c -> cluster("Edits were allowed in the restored cluster.");
            case DurableChange.RestoreConfirmed c -> cluster("The restore was confirmed.");
            default -> List.of();
        };
    }

    private List<Notice> live(LiveChange change) {
        return switch (change) {
            case LiveChange.EpochStarted c ->
                info(
                        Subject.Type.MASTER,
                        "",
                        "A leader was elected for term %d.".formatted(c.epoch().term()));
            case LiveChange.AgentConnected c -> agent(c.agentId(), false, "connected");
            case LiveChange.AgentDisconnected c -> agent(c.agentId(), true, "disconnected");
            case LiveChange.FrameworkConnected c ->
                info(
                        Subject.Type.FRAMEWORK,
                        c.frameworkId().value(),
                        "Framework '%s' connected.".formatted(c.info().name()));
            case LiveChange.TasksLaunched c ->
                c.tasks().stream()
                        .map(task -> task(
                                new TaskKey(c.frameworkId(), task.taskId()),
                                false,
                                "was launched on '%s'.".formatted(hostname.apply(c.agentId()))))
                        .toList();
            case LiveChange.TaskUpdated c ->
                c.status().map(status -> update(c.task(), c.agentId(), status)).stream()
                        .toList();
            default -> List.of();
        };
    }

    /** Describes a status update of a task. */
    public Notice update(TaskKey key, AgentId agent, TaskStatus status) {
        var event = switch (status.state()) {
            case TASK_STAGING, TASK_STARTING -> "is starting";
            case TASK_RUNNING ->
                status.healthy()
                        .map(healthy -> healthy ? "is healthy" : "is unhealthy")
                        .orElse("is running");
            case TASK_KILLING -> "is stopping";
            case TASK_FINISHED -> "finished";
            case TASK_KILLED -> "was killed";
            case TASK_FAILED -> "failed";
            case TASK_ERROR, TASK_DROPPED -> "could not start";
            case TASK_UNREACHABLE -> "became unreachable";
            case TASK_LOST, TASK_GONE, TASK_GONE_BY_OPERATOR, TASK_UNKNOWN -> "was lost";
        };
        var detail = status.message().isBlank()
                ? status.exit().map(ChangeText::exit).orElse("")
                : status.message().strip();
        var text = "%s on '%s'%s%.500s".formatted(event, hostname.apply(agent), detail.isEmpty() ? "" : ": ", detail);
        return task(key, isFailure(status), text.endsWith(".") ? text : text + ".");
    }

    /** Returns whether the task failed, was lost or is unhealthy. */
    public static boolean isFailure(TaskStatus status) {
        return switch (status.state()) {
            case TASK_STAGING, TASK_STARTING, TASK_KILLING, TASK_FINISHED -> false;
            case TASK_RUNNING, TASK_KILLED -> !status.healthy().orElse(true);
            default -> true;
        };
    }

    public static String exit(ExitStatus exit) {
        return switch (exit) {
            case ExitStatus.Exited exited -> "exit code " + exited.code();
            case ExitStatus.Signalled signalled -> "signal " + signalled.signal();
            case ExitStatus.OutOfMemory oom -> "out of memory";
            case ExitStatus.Unknown unknown -> "unknown exit status";
        };
    }

    private static Notice task(TaskKey key, boolean warning, String event) {
        return new Notice(
                Subject.of(key), warning, "Task '%s' %s".formatted(key.taskId().value(), event));
    }

    private List<Notice> agent(AgentId id, boolean warning, String event) {
        return List.of(new Notice(
                new Subject(Subject.Type.AGENT, id.value()),
                warning,
                "Agent '%s' %s.".formatted(hostname.apply(id), event)));
    }

    private List<Notice> framework(FrameworkId id, boolean warning, String event) {
        return List.of(new Notice(
                new Subject(Subject.Type.FRAMEWORK, id.value()),
                warning,
                "Framework '%s' %s.".formatted(frameworkName.apply(id), event)));
    }

    private static List<Notice> plugin(PluginId id, String event) {
        return info(Subject.Type.PLUGIN, id.value(), "Plugin '%s' %s.".formatted(id.value(), event));
    }

    private static List<Notice> role(Role role, String setting, String event) {
        return info(
                Subject.Type.ROLE, role.value(), "The %s of role '%s' was %s.".formatted(setting, role.value(), event));
    }

    private static List<Notice> cluster(String message) {
        return List.of(new Notice(Subject.CLUSTER, false, message));
    }

    private static List<Notice> info(Subject.Type type, String id, String message) {
        return List.of(new Notice(new Subject(type, id), false, message));
    }

    private static String machines(List<MachineId> machines) {
        return machines.size() > MACHINES_NAMED_MAX
                ? machines.size() + " machines"
                : machines.stream().map(MachineId::toString).collect(Collectors.joining(", "));
    }
}
