package io.moorage.service.engine;

import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupUpdate;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What users ask for of groups: the apps of one change together, or none of them does. */
public final class GroupCommands {
    private final ServiceState state;

    GroupCommands(ServiceState state) {
        this.state = state;
    }

    public GroupTree tree(Turn turn, GroupPath group) {
        return treeAt(turn, group, Instant.MAX);
    }

    /** Returns the versions to which the group can return, the newest first. */
    public List<Instant> versions(Turn turn, GroupPath group) {
        var view = new TenantView(state, turn);
        var logged = state.changes()
                .within(group)
                .filter(entry -> view.owns(entry.role()))
                .toList();
        var oldest = logged.stream()
                .filter(entry -> entry.content() == ChangeLog.Content.EXPIRED)
                .map(ChangeLog.Entry::version)
                .reduce(Instant.MIN, (earlier, later) -> later);
        return Stream.concat(
                        treeAt(turn, group, Instant.MIN).version().stream(),
                        logged.stream().map(ChangeLog.Entry::version))
                .filter(version -> !version.isBefore(oldest))
                .distinct()
                .toList()
                .reversed();
    }

    public Optional<GroupTree> version(Turn turn, GroupPath group, Instant version) {
        return Optional.of(version)
                .filter(versions(turn, group)::contains)
                .map(at -> treeAt(turn, group, at))
                .filter(GroupTree::exists);
    }

    private GroupTree treeAt(Turn turn, GroupPath group, Instant version) {
        return GroupTree.at(state, new TenantView(state, turn), group, version);
    }

    /** Like {@link #update}, but only for a group that is not there. */
    public Result<Change> create(Turn turn, GroupUpdate group, boolean force) {
        var path = group.path();
        if (tree(turn, path).exists()) {
            return Result.refused(Kind.CONFLICT, "Group %s is already created. Use PUT to change this group.", path);
        }
        if (state.app(new AppId(path.value())).isPresent()) {
            return Result.refused(Kind.CONFLICT, "An app with the path %s already exists.", path);
        }
        return update(turn, group, force);
    }

    public Result<Change> update(Turn turn, GroupUpdate group, boolean force) {
        return notify(turn, group.path(), change(turn, group).apply(force));
    }

    /** What {@link #update} would do. */
    public Result<List<Step>> plan(Turn turn, GroupUpdate group) {
        return change(turn, group).plan();
    }

    public Result<Change> delete(Turn turn, GroupPath group, boolean force, boolean wipe) {
        var tree = tree(turn, group);
        if (!tree.exists()) {
            return Result.refused(Kind.NOT_FOUND, "Group '%s' does not exist", group);
        }
        var changes = new JointChange(state, turn);
        prune(tree, changes.wiping(wipe), app -> false, path -> false);
        return notify(turn, group, changes.apply(force));
    }

    private Result<Change> notify(Turn turn, GroupPath path, Result<Change> result) {
        if (result instanceof Result.Ok<Change>(var change)) {
            state.listeners().forEach(listener -> listener.groupChanged(path, change.version()));
        } else if (result instanceof Result.Refused<Change>(var refusal)) {
            state.listeners().forEach(listener -> listener.groupChangeRejected(path, turn.now(), refusal));
        }
        return result;
    }

    private JointChange change(Turn turn, GroupUpdate group) {
        var changes = new JointChange(state, turn);
        var tree = tree(turn, group.path());
        if (group.version().isPresent()) {
            version(turn, group.path(), group.version().get())
                    .ifPresentOrElse(
                            earlier -> restore(tree, earlier, changes),
                            () -> changes.refuse(Refusal.of(
                                    Kind.NOT_FOUND,
                                    "Group '%s' does not exist in version %s"
                                            .formatted(
                                                    group.path(),
                                                    Timestamps.print(
                                                            group.version().get())))));
        } else if (group.scaleBy().isPresent()) {
            tree.apps().values().stream()
                    .filter(app -> !app.definition().isPod())
                    .forEach(app -> changes.want(
                            scaled(app.definition(), group.scaleBy().get())));
        } else {
            prune(tree, changes, group::keeps, group::keeps);
            group.all().forEach(changes::configure);
            group.definitions().forEach(changes::want);
        }
        return changes;
    }

    private static void restore(GroupTree tree, GroupTree earlier, JointChange changes) {
        prune(
                tree,
                changes.asRollback(),
                app -> earlier.apps().containsKey(app.id().value()),
                path -> earlier.groups().containsKey(path.prefix()));
        earlier.groups()
                .values()
                .forEach(group -> changes.wantGroup(group.path(), group.dependencies(), group.enforceRole()));
        earlier.apps().values().forEach(app -> changes.wantAgain(app, app.definition()));
    }

    private static void prune(
            GroupTree tree, JointChange changes, Predicate<AppDefinition> keepsApp, Predicate<GroupPath> keepsGroup) {
        tree.apps().values().stream()
                .map(App::definition)
                .filter(keepsApp.negate())
                .map(AppDefinition::id)
                .forEach(changes::remove);
        tree.groups().values().stream()
                .map(Group::path)
                .filter(keepsGroup.negate())
                .forEach(changes::removeGroup);
    }

    private static AppDefinition scaled(AppDefinition app, double factor) {
        return app.everyAgent()
                ? app
                : app.withInstances((int) Math.min(AppLimits.INSTANCES_MAX, Math.ceil(app.instances() * factor)));
    }
}
