package io.moorage.master.identity;

import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.Sight;
import io.moorage.protocol.api.RightsApi;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists what {@link Authority} allows one caller. It enforces nothing.
 *
 * @param reader the caller of a read
 * @param writer the caller of a change, who differs if the master authenticates only reads or only changes
 */
public record CallerRights(Authority authority, Caller reader, Caller writer) {
    /** Stands for the roles that neither the token nor a rule names. */
    private static final String UNNAMED = "unnamed-role-of-a-rights-check";

    public boolean operator() {
        return seesAll(reader)
                && Stream.of(
                                Action.USE_PLUGIN,
                                Action.MANAGE_PLUGIN,
                                Action.UPDATE_QUOTA,
                                Action.UPDATE_WEIGHT,
                                Action.DEACTIVATE_AGENT,
                                Action.REACTIVATE_AGENT,
                                Action.DRAIN_AGENT,
                                Action.MARK_AGENT_GONE)
                        .allMatch(this::changesAll);
    }

    public RightsApi.ClusterRights cluster() {
        return new RightsApi.ClusterRights(
                roles(reader, Action.VIEW_ROLE).anyMatch(authority.sight(reader)::role),
                Stream.of(Action.UPDATE_QUOTA, Action.UPDATE_WEIGHT)
                        .anyMatch(action -> roles(writer, action).anyMatch(role -> changesShare(action, role, true))),
                readsSomeFiles(),
                seesAll(reader),
                changes(Action.DEACTIVATE_AGENT),
                changes(Action.REACTIVATE_AGENT),
                changes(Action.DRAIN_AGENT),
                changes(Action.MARK_AGENT_GONE),
                authority.managesBackups(writer));
    }

    /** Takes the workload kinds of each plugin on the master. */
    public RightsApi.PluginRights plugins(Map<PluginId, List<String>> kinds) {
        var visible = kinds.keySet().stream()
                .filter(plugin -> authority.mayUse(reader, plugin, true))
                .toList();
        var usable = visible.stream()
                .filter(plugin -> authority.mayUse(writer, plugin, false))
                .toList();
        var managed = visible.stream().map(PluginId::value).filter(id -> authority.manages(writer, Optional.of(id)));
        boolean usesAll = seesAll(writer) && changesAll(Action.USE_PLUGIN);
        return new RightsApi.PluginRights(
                unless(seesAll(reader), visible.stream().flatMap(id -> kinds.getOrDefault(id, List.of()).stream())),
                unless(usesAll, usable.stream().flatMap(id -> kinds.getOrDefault(id, List.of()).stream())),
                unless(usesAll, usable.stream().map(PluginId::value)),
                unless(changesAll(Action.MANAGE_PLUGIN), managed));
    }

    public RightsApi.RoleRights role(Role role) {
        return new RightsApi.RoleRights(
                changesShare(Action.UPDATE_QUOTA, role, true),
                changesShare(Action.UPDATE_QUOTA, role, false),
                changesShare(Action.UPDATE_WEIGHT, role, true),
                changesShare(Action.UPDATE_WEIGHT, role, false));
    }

    public RightsApi.FrameworkRights framework(ClusterState state, FrameworkId id) {
        return new RightsApi.FrameworkRights(!writer.readOnly()
                && state.decided()
                        .framework(id)
                        .filter(known -> authority.tearsDown(writer, known.info()))
                        .isPresent());
    }

    public RightsApi.TaskRights task(ClusterState state, TaskKey key) {
        var task = state.live()
                .framework(key.frameworkId())
                .map(framework -> framework.tasks().get(key.taskId()))
                .flatMap(state::agent)
                .map(agent -> agent.tasks().get(key));
        var user = task.map(live -> ExecPolicy.user(live.info())).orElse("");
        boolean exec = state.decided()
                .framework(key.frameworkId())
                .map(known -> new ExecPolicy.Container(known.info(), known.plugin(), task.map(LiveTask::role), user))
                .filter(container ->
                        authority.execDenial(writer, container, key).isEmpty())
                .isPresent();
        return new RightsApi.TaskRights(
                authority.sandbox(reader, key), exec, !writer.readOnly() && authority.mayKill(writer, state, key));
    }

    private boolean seesAll(Caller caller) {
        return authority.sight(caller).equals(Sight.ALL);
    }

    private boolean changes(Action action) {
        return !writer.readOnly() && authority.allows(writer, action, Optional.empty());
    }

    private boolean changesAll(Action action) {
        return changes(action) && (writer.owner() || authority.acls().allowAll(action, writer.principal()));
    }

    private boolean changesShare(Action action, Role role, boolean withinParent) {
        return !writer.readOnly() && authority.changesShare(writer, action, role, withinParent);
    }

    private boolean readsSomeFiles() {
        Predicate<Optional<String>> allowed =
                user -> authority.acls().allow(Action.ACCESS_SANDBOX, reader.principal(), user);
        return reader.owner()
                || allowed.test(Optional.empty())
                || named(Action.ACCESS_SANDBOX).map(Optional::of).anyMatch(allowed);
    }

    /** Returns a role of each class that the token and the action's rules can tell apart. */
    private Stream<Role> roles(Caller caller, Action action) {
        var own = caller.roles().stream().flatMap(role -> Stream.of(role.value(), role.value() + "/" + UNNAMED));
        var ofRules = named(action).map(name -> name.replaceFirst("/%$", "/" + UNNAMED));
        return Stream.concat(Stream.of(UNNAMED), Stream.concat(own, ofRules)).flatMap(CallerRights::parse);
    }

    private Stream<String> named(Action action) {
        return authority.acls().rules().getOrDefault(action, List.of()).stream()
                .flatMap(rule -> rule.objects().values().stream());
    }

    /** A rule may name anything, and then applies to no role. */
    private static Stream<Role> parse(String name) {
        try {
            return Stream.of(new Role(name));
        } catch (IllegalArgumentException invalid) {
            return Stream.empty();
        }
    }

    private static Optional<List<String>> unless(boolean all, Stream<String> some) {
        return all ? Optional.empty() : Optional.of(some.sorted().toList());
    }
}
