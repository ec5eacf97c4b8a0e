package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.Stable;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.api.format.Compatible;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The caller of a request, as the master authenticated it, and the limits on the tasks that it may submit.
 *
 * @param principal empty if authentication is off
 * @param roles the roles to which its token is confined, descendants included; empty if it is not confined
 * @param runtimes the runtimes of plugins that the agents have; empty if the request's definitions are not checked against them
 * @param resources the custom resources that its definitions may request; empty if any name is accepted
 */
@Stable
public record Requester(
        Optional<String> principal,
        List<Role> roles,
        @Experimental LaunchPolicy policy,
        @Experimental UserAcl users,

        @Experimental(since = "0.6") @Compatible("A master of 0.5 has no runtimes of plugins.")
        Optional<List<RuntimeStatus>> runtimes,

        @Experimental(since = "0.6") @Compatible("An older plugin accepts any resource name.")
        Optional<KnownResources> resources) {
    public static final Requester UNRESTRICTED = of(List.of(), LaunchPolicy.NONE);

    public Requester {
        roles = List.copyOf(roles);
        runtimes = runtimes == null ? Optional.empty() : runtimes.map(List::copyOf);
        resources = resources == null ? Optional.empty() : resources;
    }

    /** Creates a caller who may name any runtime and resource. */
    @Experimental
    public Requester(Optional<String> principal, List<Role> roles, LaunchPolicy policy, UserAcl users) {
        this(principal, roles, policy, users, Optional.empty(), Optional.empty());
    }

    /**
     * Returns a copy that may name only these runtimes of plugins.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Requester withRuntimes(List<RuntimeStatus> known) {
        return new Requester(principal, roles, policy, users, Optional.of(known), resources);
    }

    /**
     * Returns a copy that may request only these custom resources.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Requester withResources(KnownResources known) {
        return new Requester(principal, roles, policy, users, runtimes, Optional.of(known));
    }

    /** Returns an anonymous caller to whom no ACLs apply. */
    @Experimental
    public static Requester of(List<Role> roles, LaunchPolicy policy) {
        return new Requester(Optional.empty(), roles, policy, UserAcl.ANY);
    }

    public boolean confined() {
        return !roles.isEmpty();
    }

    /**
     * Returns this caller for a definition that is not new, and so gets no confinement that it lacks.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Requester keepingConfinement() {
        return confiningDefaultRole(false);
    }

    /**
     * Returns a copy with another {@link UserAcl#confinesDefaultRole}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Requester confiningDefaultRole(boolean confines) {
        return new Requester(principal, roles, policy, users.confiningDefaultRole(confines), runtimes, resources);
    }

    /** Returns whether the caller may see and change the role's workloads. */
    public boolean owns(Role role) {
        for (var own : roles) {
            if (role.within(own)) {
                return true;
            }
        }
        return roles.isEmpty();
    }

    /** Returns the role of a new workload that names none: the caller's only role, or else {@code *}. */
    public Role defaultRole() {
        return roles.size() == 1 ? roles.getFirst() : Role.DEFAULT;
    }

    /** Returns the rules for the caller's tasks in a role, or empty if there are none. */
    @Experimental
    public Optional<LaunchRules> rules(Role role) {
        var listed = policy.roles().isEmpty()
                ? Optional.<Role>empty()
                : Stream.concat(lineage(role), Stream.of(Environment.baseOf(role)))
                        .filter(policy.roles()::containsKey)
                        .findFirst();
        return listed.map(policy.roles()::get)
                .or(policy::fallback)
                .or(() -> confined() ? Optional.of(LaunchRules.RESTRICTED) : Optional.empty())
                .filter(rules -> !rules.equals(LaunchRules.UNRESTRICTED));
    }

    /**
     * Returns what the tasks may use of their host, or empty if there is no limit. A plugin does not name the submitter of a
     * task, so a role's user marks it as a team's.
     */
    @Experimental
    public Optional<HostGrants> hostGrants(Role role, List<TaskInfo> tasks) {
        boolean ofTeam = !confined()
                && ServiceProtection.covers(role)
                && tasks.stream()
                        .flatMap(ProcessAccess::all)
                        .anyMatch(process -> RoleUser.id(process.user()).isPresent());
        return (ofTeam ? of(List.of(role), policy) : this).rules(role).map(LaunchRules::hostGrants);
    }

    /** Returns the user of the caller's tasks that name none, or empty for the user of the agent or image. */
    public Optional<String> defaultUser(Role role) {
        var rules = rules(role);
        // Whoever submits it, the firewall knows an environment only by its user.
        boolean separate = Environment.of(role).isPresent()
                && (users.confinesDefaultRole() || policy.serviceProtection().isPresent());
        return rules.isPresent() || separate
                ? rules.flatMap(LaunchRules::defaultUser).or(() -> Optional.of(RoleUser.of(tenant(role))))
                : Optional.empty();
    }

    /** Returns the task with {@link #defaultUser} filled in, also for its executor. */
    public TaskInfo withDefaultUser(Role role, TaskInfo task) {
        return defaultUser(role)
                .map(user -> ProcessAccess.of(task).withDefault(user).applyTo(task).toBuilder()
                        .executor(task.executor()
                                .map(executor -> ProcessAccess.of(executor)
                                        .withDefault(user)
                                        .applyTo(executor)))
                        .build())
                .orElse(task);
    }

    /** Returns an error message if the caller may not use the role. */
    public Optional<String> violation(Role role) {
        return owns(role)
                ? Optional.empty()
                : Optional.of("Your token cannot use role '%s'. Set 'role' to one of %s."
                        .formatted(role.value(), roles.stream().map(Role::value).toList()));
    }

    /** Returns an error message that names the first rule that the task or its executor violates. */
    public Optional<String> violation(Role role, TaskInfo task) {
        if (equals(UNRESTRICTED)) {
            return Optional.empty();
        }
        return violation(role)
                .or(() -> TaskToken.scopeOf(task).flatMap(scope -> tokenViolation(role, scope)))
                .or(() -> rules(role).flatMap(rules -> policyViolation(role, rules, task)))
                .or(() -> confinementViolation(role, task))
                .or(() -> ProcessAccess.all(task)
                        .flatMap(process -> users.violation(process).stream())
                        .findFirst());
    }

    private static Optional<String> confinementViolation(Role role, TaskInfo task) {
        return ProcessAccess.all(task)
                .flatMap(process -> process.imageUserConflict().stream())
                .findFirst()
                .map(setting ->
                        "Launch policy rule '%s' of role '%s' does not allow a user of the image together with %s. Remove that setting or 'user', or ask an operator to add the user to 'users'."
                                .formatted(ImageUser.RULE, role.value(), setting));
    }

    /** A task's token must not allow more than its submitter's. */
    private Optional<String> tokenViolation(Role role, TokenScope scope) {
        var start = "Cannot use 'token: %s' in role '%s': ".formatted(scope.word(), role.value());
        if (users.taskTokensDenied() && scope != TokenScope.ENGINE) {
            return Optional.of(
                    start
                            + "the ACLs allow the principals task:ROLE or task:ROLE/% more than you. Ask an operator to restrict them too.");
        }
        if (confined() && scope == TokenScope.INGRESS && policy.grantsAllRoles(role, scope)) {
            return Optional.of(start + "it reads the certificate keys of all roles. Ask an operator to submit it.");
        }
        // That token would launch tasks as the child role's own user; see tenant().
        return confined() && scope == TokenScope.WRITE && !tenant(role).equals(role)
                ? Optional.of(start
                        + "neither your token nor the launch policy names that role. Use role '%s'."
                                .formatted(tenant(role).value()))
                : Optional.empty();
    }

    private Optional<String> policyViolation(Role role, LaunchRules rules, TaskInfo task) {
        return rules.violations(task, user -> isRoleUser(role, user), policy.allowsImageUsers(role)).stream()
                .findFirst()
                .map(found ->
                        "Launch policy rule '%s' of role '%s' does not allow %s. Remove the setting, or ask an operator to grant it."
                                .formatted(found.rule(), role.value(), found.subject()));
    }

    /** Returns whether the user is a {@link RoleUser} that the caller may use in the role without a grant. */
    public boolean isRoleUser(Role role, String user) {
        return (confined() ? Stream.of(tenant(role)) : lineageInEnvironment(role))
                .map(RoleUser::of)
                .anyMatch(user::equals);
    }

    /**
     * Only roles that an operator named count, or a tenant could search for a child role with another's user ID. An environment
     * counts too, because {@link RoleUser#of} limits what such a search can find.
     */
    private Role tenant(Role role) {
        var environment = Environment.of(role).map(own -> own.role(role));
        return lineageInEnvironment(role)
                .filter(above -> roles.contains(above)
                        || policy.roles().containsKey(above)
                        || environment.equals(Optional.of(above)))
                .findFirst()
                .orElse(role);
    }

    /** Returns the lineage without the roles above an environment. */
    private static Stream<Role> lineageInEnvironment(Role role) {
        var environment = Environment.of(role);
        return lineage(role).filter(above -> Environment.of(above).equals(environment));
    }

    /** Returns the role and its ancestors, the nearest first. */
    private static Stream<Role> lineage(Role role) {
        return Stream.iterate(
                        role.value(),
                        name -> !name.isEmpty(),
                        name -> name.substring(0, Math.max(0, name.lastIndexOf('/'))))
                .map(Role::new);
    }
}
