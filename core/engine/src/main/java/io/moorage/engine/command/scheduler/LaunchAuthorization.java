package io.moorage.engine.command.scheduler;

import io.moorage.api.ContainerInfo;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.LaunchGroup;
import io.moorage.api.scheduler.SchedulerCall.Operation;
import io.moorage.api.tenancy.HostAccess;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.tasks.Statuses;
import io.moorage.engine.state.DecidedFramework;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applies the launch policy to the operations of one accept. */
final class LaunchAuthorization {
    private static final String NO_FIREWALL =
            "Cannot start a protected task: the agent has no working firewall plugin, which 'protect_services' and %s need. Run 'moor doctor'."
                    .formatted(PortFilter.REQUEST_VARIABLE);

    private final View view;
    private final Result.Draft draft;
    private final SchedulerCallHandler.Caller caller;
    private final Role role;
    private final Set<String> exempt;

    /** The previous policy, until the plugin has declared the workloads that it accepted under that one. */
    private final Optional<Requester> previous;

    private final Instant now;
    private final Requester requester;

    LaunchAuthorization(
            View view,
            Result.Draft draft,
            SchedulerCallHandler.Caller caller,
            Role role,
            Optional<StoredWorkloads.Declaration> declared,
            Instant now) {
        this.view = view;
        this.draft = draft;
        this.caller = caller;
        this.role = role;
        var policy = view.launchPolicy();
        var honored = declared.filter(declaration -> !policy.enforceStored());
        exempt = honored.map(StoredWorkloads.Declaration::exempt).orElse(Set.of());
        previous = honored.map(StoredWorkloads.Declaration::policy)
                .filter(old -> !old.equals(policy))
                .map(old -> Requester.of(List.of(), old));
        this.now = now;
        var listed = Requester.of(caller.confinedTo(), policy);
        boolean unchecked = declared.isEmpty()
                && view.framework(caller.frameworkId())
                        .filter(DecidedFramework::servesTenants)
                        .isPresent();
        requester = unchecked && listed.rules(role).isEmpty()
                ? Requester.of(List.of(), restrictingTenants(view, role))
                : listed;
    }

    /** Returns the allowed operations with default users filled in, and reports TASK_ERROR for the other tasks. */
    List<Operation> filter(List<Operation> requested) {
        var operations = requested.stream().flatMap(this::behindFirewall).toList();
        if (requester.rules(role).isEmpty()) {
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

    /** An agent can lose its firewall after the offer, and a scheduler can ignore that it has none. */
    private Stream<Operation> behindFirewall(Operation operation) {
        return switch (operation) {
            case Launch launch
            when launch.tasks().stream().anyMatch(this::lacksFirewall) -> {
                launch.tasks().stream()
                        .filter(this::lacksFirewall)
                        .forEach(task -> reject(task, StatusReason.TASK_UNAUTHORIZED, NO_FIREWALL));
                yield Stream.of(new Launch(launch.tasks().stream()
                        .filter(task -> !lacksFirewall(task))
                        .toList()));
            }
            case LaunchGroup group
            when group.tasks().stream().anyMatch(this::lacksFirewall) -> {
                group.tasks().forEach(task -> reject(task, StatusReason.TASK_GROUP_UNAUTHORIZED, NO_FIREWALL));
                yield Stream.empty();
            }
            default -> Stream.of(operation);
        };
    }

    private boolean lacksFirewall(TaskInfo task) {
        return needsFirewall(task)
                && view.agent(task.agentId())
                        .filter(agent -> !agent.info().filtersPorts())
                        .isPresent();
    }

    private boolean needsFirewall(TaskInfo task) {
        if (PortFilter.isRequested(task.command().environment())) {
            return true;
        }
        return view.launchPolicy().serviceProtection().isPresent()
                && (task.container().flatMap(ContainerInfo::imageUser).isPresent()
                        || launchesProtectedService()
                        || (ServiceProtection.covers(role)
                                && requester.hostGrants(role, List.of(task)).isPresent()));
    }

    private boolean launchesProtectedService() {
        return view.launchPolicy().serviceProtection().stream().anyMatch(setting -> setting.protects(role))
                && view.framework(caller.frameworkId())
                        .filter(framework -> ServiceAddresses.publishedBy(framework.info()))
                        .isPresent();
    }

    /** The submitter of a plugin's task is unknown, so the role is restricted if any tenant could have used it. */
    private static LaunchPolicy restrictingTenants(View view, Role role) {
        var policy = view.launchPolicy();
        var roles = new HashMap<Role, LaunchRules>();
        view.decided().tokens().values().stream()
                .filter(token -> !token.readOnly())
                .flatMap(token -> token.roles().stream())
                .filter(role::within)
                .forEach(tenant ->
                        Requester.of(List.of(tenant), policy).rules(role).ifPresent(rules -> roles.put(tenant, rules)));
        return new LaunchPolicy(
                roles, Optional.empty(), false, List.of(), Map.of(), Optional.empty(), policy.imageUsers());
    }

    private boolean isExempt(TaskInfo task) {
        return (!exempt.isEmpty() && HostAccess.of(role, task).allMatch(exempt::contains))
                || previous.filter(old -> old.violation(role, task).isEmpty()).isPresent();
    }

    private Launch allowedTasks(Launch launch) {
        var allowed = new ArrayList<TaskInfo>();
        for (var given : launch.tasks()) {
            if (isExempt(given)) {
                allowed.add(given);
                continue;
            }
            var task = requester.withDefaultUser(role, given);
            requester
                    .violation(role, task)
                    .ifPresentOrElse(
                            message -> reject(task, StatusReason.TASK_UNAUTHORIZED, message), () -> allowed.add(task));
        }
        return new Launch(allowed);
    }

    private Optional<LaunchGroup> allowedGroup(LaunchGroup group) {
        var given = group.tasks().stream()
                .map(task ->
                        task.toBuilder().executor(Optional.of(group.executor())).build())
                .toList();
        if (given.stream().allMatch(this::isExempt)) {
            return Optional.of(group);
        }
        var members = given.stream()
                .map(task -> requester.withDefaultUser(role, task))
                .toList();
        var violation = members.stream()
                .flatMap(task -> requester.violation(role, task).stream())
                .findFirst();
        if (violation.isPresent()) {
            members.forEach(task -> reject(task, StatusReason.TASK_GROUP_UNAUTHORIZED, violation.get()));
            return Optional.empty();
        }
        var executor = members.stream().findFirst().flatMap(TaskInfo::executor).orElse(group.executor());
        return Optional.of(new LaunchGroup(
                executor,
                group.tasks().stream()
                        .map(task -> requester.withDefaultUser(role, task))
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
