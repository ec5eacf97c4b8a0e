package io.moorage.master.identity;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskKey;
import io.moorage.api.TokenScope;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import io.moorage.master.loop.MasterLoop;
import io.moorage.protocol.api.MetricsApi;
import io.moorage.wire.scheduler.Permissions;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** What callers may, by access control lists and by what their token confines them to. Each command of an operator is judged here, however it came. */
public final class Authority {
    /** What a sight is made of. */
    private static final List<Action> VIEWS = List.of(
            Action.VIEW_FRAMEWORK,
            Action.VIEW_TASK,
            Action.VIEW_ROLE,
            Action.VIEW_FLAGS,
            Action.GET_QUOTA,
            Action.GET_MAINTENANCE_SCHEDULE,
            Action.GET_MAINTENANCE_STATUS);

    private final KnownResourceCache resources = new KnownResourceCache();
    private final ActiveRules rules;
    private final MasterLoop loop;
    private final TaskTokenAcls.Cache taskTokens = new TaskTokenAcls.Cache();
    private final Function<TaskKey, Optional<Role>> recordedRoles;
    private final BooleanSupplier secureDefaults;

    /** @param secureDefaults whether the cluster has TLS, and every master can read what the secure defaults store */
    public Authority(
            ActiveRules rules,
            MasterLoop loop,
            Function<TaskKey, Optional<Role>> recordedRoles,
            BooleanSupplier secureDefaults) {
        this.secureDefaults = secureDefaults;
        this.rules = rules;
        this.recordedRoles = recordedRoles;
        this.loop = loop;
    }

    Acls acls() {
        return rules.current().acls();
    }

    private Acls acls(Caller caller) {
        return caller.exemptFromAcls() ? Acls.NONE : acls();
    }

    public ActiveRules rules() {
        return rules;
    }

    /** Of something that no role has: a caller who is confined to roles has no part in it. */
    public boolean allows(Caller caller, Action action, Optional<String> object) {
        return caller.owner() || (!caller.confined() && acls(caller).allow(action, caller.principal(), object));
    }

    private boolean allows(Caller caller, Action action, Role role) {
        return caller.owner()
                || (caller.within(role) && acls(caller).allow(action, caller.principal(), Optional.of(role.value())));
    }

    private boolean allowsOf(Caller caller, Action action, FrameworkInfo framework, Optional<String> object) {
        return caller.owner() || (caller.within(framework) && acls(caller).allow(action, caller.principal(), object));
    }

    /** What they may see of the cluster. */
    public Sight sight(Caller caller) {
        return seesAll(caller) ? Sight.ALL : new SightOf(caller);
    }

    /** They are shown what is made once for all of them. */
    private boolean seesAll(Caller caller) {
        return caller.owner()
                || (!caller.confined()
                        && VIEWS.stream().allMatch(view -> acls(caller).allowAll(view, caller.principal())));
    }

    private final class SightOf implements Sight {
        private final Caller caller;

        SightOf(Caller caller) {
            this.caller = caller;
        }

        @Override
        public boolean framework(FrameworkInfo info) {
            return allowsOf(caller, Action.VIEW_FRAMEWORK, info, Optional.of(info.user()));
        }

        @Override
        public boolean tasks(FrameworkInfo of) {
            return allowsOf(caller, Action.VIEW_TASK, of, Optional.of(of.user()));
        }

        @Override
        public boolean shares(DecidedFramework framework) {
            return caller.confined()
                    && framework.servesTenants()
                    && aclsAllow(caller, Action.VIEW_FRAMEWORK, framework.info())
                    && aclsAllow(caller, Action.VIEW_TASK, framework.info());
        }

        @Override
        public boolean owns(Role role) {
            return caller.within(role);
        }

        @Override
        public boolean task(ClusterState in, TaskKey task) {
            if (in.decided().framework(task.frameworkId()).filter(this::shares).isEmpty()) {
                return tasks(in, task.frameworkId());
            }
            return in.live()
                    .framework(task.frameworkId())
                    .map(framework -> framework.tasks().get(task.taskId()))
                    .flatMap(in::agent)
                    .map(agent -> agent.tasks().get(task))
                    .map(LiveTask::role)
                    .or(() -> recordedRoles.apply(task))
                    .filter(this::owns)
                    .isPresent();
        }

        @Override
        public boolean role(Role role) {
            return allows(caller, Action.VIEW_ROLE, role);
        }

        @Override
        public boolean quota(Role role) {
            return allows(caller, Action.GET_QUOTA, role);
        }

        @Override
        public boolean maintenance() {
            return allows(caller, Action.GET_MAINTENANCE_SCHEDULE, Optional.empty())
                    && allows(caller, Action.GET_MAINTENANCE_STATUS, Optional.empty());
        }

        @Override
        public boolean flags() {
            return allows(caller, Action.VIEW_FLAGS, Optional.empty());
        }
    }

    /** Whether lists let them read one of the few endpoints that lists speak of by their path. */
    public boolean reads(Caller caller, String path) {
        return (path.equals("/metrics") || path.equals(MetricsApi.GET_TASK_METRICS.path()))
                ? readsOwn(caller, "/metrics")
                : allows(caller, Action.GET_ENDPOINT, Optional.of(path));
    }

    /** The same of one that shows everybody only what is theirs. */
    public boolean readsOwn(Caller caller, String path) {
        return caller.owner() || acls(caller).allow(Action.GET_ENDPOINT, caller.principal(), Optional.of(path));
    }

    public boolean sandbox(Caller caller, FrameworkId id) {
        return framework(id)
                .map(info -> sight(caller).framework(info)
                        && allowsOf(caller, Action.ACCESS_SANDBOX, info, Optional.of(info.user())))
                .orElse(!caller.confined()); // Agents may still have the sandboxes of a deleted framework.
    }

    /** Whether the caller may read the files of one task. */
    public boolean sandbox(Caller caller, TaskKey task) {
        return sandbox(caller, task.frameworkId())
                || (sight(caller).task(loop.published().state(), task)
                        && framework(task.frameworkId())
                                .filter(info -> aclsAllow(caller, Action.ACCESS_SANDBOX, info))
                                .isPresent());
    }

    /** Whether the ACLs let the caller read the files of a framework with this user. The caller must also see the task. */
    public boolean maySeeSandboxesOf(Caller caller, String user) {
        return caller.owner() || acls(caller).allow(Action.ACCESS_SANDBOX, caller.principal(), Optional.of(user));
    }

    private boolean aclsAllow(Caller caller, Action action, FrameworkInfo framework) {
        return acls(caller).allow(action, caller.principal(), Optional.of(framework.user()));
    }

    boolean shares(Sight sight, FrameworkId id) {
        return loop.published()
                .state()
                .decided()
                .framework(id)
                .filter(sight::shares)
                .isPresent();
    }

    /** Returns the caller as plugins receive it. */
    public Requester requester(Caller caller) {
        var current = rules.current();
        return new Requester(
                caller.principal(),
                caller.roles(),
                current.launchPolicy(),
                current.acls()
                        .users(caller, taskTokens.exceed(current.acls(), caller))
                        .confiningDefaultRole(secureDefaults.getAsBoolean())
                        .withSubmitter(TokenHoldingTask.submitter(
                                caller, loop.published().state())));
    }

    /** Returns a caller who submits definitions, with the runtimes of plugins that those may name. */
    public Requester submitting(Requester caller) {
        return caller.withResources(resources.of(loop.published().state()))
                .withRuntimes(loop.published().state().agents().stream()
                        .flatMap(agent -> agent.info().runtimes().stream())
                        .filter(runtime -> RuntimeStatus.isOfPlugin(runtime.name()))
                        .map(runtime -> runtime.with(true, ""))
                        .distinct()
                        .toList());
    }

    /** Returns whether the cluster protects services and confines the default role unless it is told otherwise. */
    public boolean hasSecureDefaults() {
        return secureDefaults.getAsBoolean();
    }

    /** Returns whether an administrator has made the caller the ingress of all roles. */
    static boolean isIngress(Caller caller) {
        return caller.scope().equals(Optional.of(TokenScope.INGRESS)) && caller.exemptFromAcls() && !caller.confined();
    }

    /** Whether they may read the files of all tasks that they see. */
    public boolean allSandboxes(Caller caller) {
        return caller.owner()
                || (!caller.confined() && acls(caller).allowAll(Action.ACCESS_SANDBOX, caller.principal()));
    }

    /** Returns why the caller may not run commands in a container; empty if it may. */
    public Optional<String> execDenial(Caller caller, ExecPolicy.Container container, TaskKey task) {
        return ExecPolicy.denial(acls(), caller, container)
                .or(() -> ExecPolicy.launchDenial(
                        rules.current().launchPolicy(), caller, loop.published().state(), task));
    }

    Optional<FrameworkInfo> framework(FrameworkId id) {
        return loop.published().state().decided().framework(id).map(DecidedFramework::info);
    }

    /** Whether the caller may download all state and confirm a restore. */
    public boolean managesBackups(Caller caller) {
        return caller.owner()
                || (!caller.readOnly()
                        && seesAll(caller)
                        && caller.scope().isEmpty()
                        && Stream.of(Action.MANAGE_PLUGIN, Action.MANAGE_TOKEN)
                                .allMatch(action -> acls(caller).allowAll(action, caller.principal())));
    }

    /** Whether they may install, remove and restart plugins, or the named one. */
    public boolean manages(Caller caller, Optional<String> plugin) {
        return !caller.readOnly() && caller.scope().isEmpty() && allows(caller, Action.MANAGE_PLUGIN, plugin);
    }

    /** Whether the caller may use a plugin's routes, which show all its tasks unless it separates tenants. */
    public boolean mayUse(Caller caller, PluginId plugin, boolean reads) {
        var sight = sight(caller);
        // The state that validated the token: between two leaders, only a standby's copy has the plugin's framework.
        var decided = loop.readable().state().decided();
        var its = decided.plugin(plugin).frameworkId().flatMap(decided::framework);
        boolean sees = its.filter(sight::shares).isPresent()
                || its.map(DecidedFramework::info)
                        .map(info -> sight.framework(info) && sight.tasks(info))
                        .orElse(sight == Sight.ALL);
        return sees
                && its.map(framework -> hasPrivilege(caller, framework.info(), reads))
                        .orElse(true)
                && (reads
                        || (!caller.readOnly()
                                && (caller.owner()
                                        || acls(caller)
                                                .allow(
                                                        Action.USE_PLUGIN,
                                                        caller.principal(),
                                                        Optional.of(plugin.value())))));
    }

    /** Whether a plugin may change another plugin's workloads for a user. Stored work, which has no principal, is not authorized again. */
    public boolean mayActFor(Requester user, PluginId plugin) {
        return user.principal().isEmpty() || mayUse(Caller.of(user), plugin, false);
    }

    /** Whether the caller meets the additional conditions of a plugin with {@link Tenancy#PRIVILEGED_LABEL}. */
    public boolean hasPrivilege(Caller caller, FrameworkInfo plugin, boolean reads) {
        return !Tenancy.privileged(plugin) || (reads ? !caller.confined() : manages(caller, Optional.empty()));
    }

    /** Whether this master has the state on which {@link #mayUse} depends. */
    public boolean hasState() {
        return loop.readable().leads();
    }

    /** Whether a plugin is listed for the caller. The ID of an unreadable zip is empty. */
    public boolean seesPlugin(Caller caller, String id) {
        return id.isEmpty() ? manages(caller, Optional.empty()) : mayUse(caller, new PluginId(id), true);
    }

    /** Returns why the caller may not submit the command; empty if it may. */
    public Optional<String> refusal(Caller caller, Command command) {
        return new CommandPolicy(this, loop.published().state()).denial(caller, command);
    }

    boolean tearsDown(Caller caller, FrameworkInfo framework) {
        return allowsOf(caller, Action.TEARDOWN_FRAMEWORK, framework, framework.principal());
    }

    /** A plugin's task is killed through the plugin's routes, and any other task by a teardown of its framework. */
    boolean mayKill(Caller caller, ClusterState state, TaskKey task) {
        return state.decided()
                .framework(task.frameworkId())
                .map(framework -> sight(caller).task(state, task)
                        && framework
                                .plugin()
                                .map(plugin -> mayUse(caller, plugin, false))
                                .orElseGet(() -> tearsDown(caller, framework.info())))
                .orElse(seesAll(caller));
    }

    /** A principal needs a rule that says so; {@code permissive} applies only where changes are not authenticated. */
    public boolean readsCertificateKeys(Caller caller, Role role) {
        return allows(caller, Action.READ_CERTIFICATE_KEY, role)
                && (caller.owner()
                        || caller.principal().isEmpty()
                        || caller.scope().equals(Optional.of(TokenScope.INGRESS))
                        || acls().grants(Action.READ_CERTIFICATE_KEY, caller.principal(), role));
    }

    /** ACLs that predate secrets have no rule for them, but may already hide a role from the caller. */
    public boolean managesSecrets(Caller caller, Role role) {
        return allows(caller, Action.VIEW_ROLE, role) && allows(caller, Action.MANAGE_SECRET, role);
    }

    /**
     * A tenant may divide its share among child roles. Anything else needs an explicit ACL rule.
     *
     * @param withinParent whether the change can take nothing from roles outside the role's parent
     */
    boolean changesShare(Caller caller, Action action, Role role, boolean withinParent) {
        return allows(caller, action, role)
                && (!caller.confined()
                        || (withinParent && !caller.roles().contains(role))
                        || acls().grants(action, caller.principal(), role));
    }

    /** What they may as a framework, or as an operator who changes resources. */
    public Permissions permissions(Caller caller) {
        return new Permissions() {
            @Override
            public Optional<String> principal() {
                return caller.principal();
            }

            @Override
            public boolean allows(Deed deed, Optional<Role> role, Optional<String> object) {
                return caller.owner()
                        || (!caller.readOnly()
                                && role.map(caller::within).orElse(!caller.confined() || deed == Deed.RUN_TASK)
                                && acls(caller).allow(Action.valueOf(deed.name()), caller.principal(), object));
            }
        };
    }
}
