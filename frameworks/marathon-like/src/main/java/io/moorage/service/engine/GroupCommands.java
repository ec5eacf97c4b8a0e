package io.moorage.service.engine;

import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.Deployment.Step;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.Refusal;
import io.moorage.service.model.Refusal.Kind;
import io.moorage.service.model.Result;
import io.moorage.workload.Turn;
import java.util.List;

/** What users ask for of groups: the apps of one change together, or none of them does. */
public final class GroupCommands {
    private final ServiceState state;

    GroupCommands(ServiceState state) {
        this.state = state;
    }

    /** Of the group and all below, in order of their ids. */
    public List<App> apps(Turn turn, GroupPath group) {
        return new TenantView(state, turn)
                .apps().stream().filter(app -> group.covers(app.id())).toList();
    }

    /** Like {@link #update}, but only for a group that is not there. */
    public Result<Change> create(Turn turn, GroupUpdate group, boolean force) {
        var path = group.path();
        if (path.equals(GroupPath.ROOT) || !apps(turn, path).isEmpty()) {
            return refuse(Kind.DUPLICATE, "Group %s is already created. Use PUT to change this group.".formatted(path));
        }
        if (state.app(new AppId(path.value())).isPresent()) {
            return refuse(Kind.DUPLICATE, "An app with the path %s already exists.".formatted(path));
        }
        return update(turn, group, force);
    }

    public Result<Change> update(Turn turn, GroupUpdate group, boolean force) {
        return change(turn, group).apply(force);
    }

    /** What {@link #update} would do. */
    public Result<List<Step>> plan(Turn turn, GroupUpdate group) {
        return change(turn, group).plan();
    }

    public Result<Change> delete(Turn turn, GroupPath group, boolean force) {
        var apps = apps(turn, group);
        if (apps.isEmpty() && !group.equals(GroupPath.ROOT)) {
            return refuse(Kind.NOT_FOUND, "Group '%s' does not exist".formatted(group));
        }
        var changes = new JointChange(state, turn);
        apps.forEach(app -> changes.remove(app.id()));
        return changes.apply(force);
    }

    private JointChange change(Turn turn, GroupUpdate group) {
        var changes = new JointChange(state, turn);
        if (group.scaleBy().isPresent()) {
            apps(turn, group.path())
                    .forEach(app -> changes.want(
                            scaled(app.definition(), group.scaleBy().get())));
            return changes;
        }
        apps(turn, group.path()).stream()
                .map(App::id)
                .filter(id -> !group.keeps(id))
                .forEach(changes::remove);
        group.definitions().forEach(changes::want);
        return changes;
    }

    private static AppDefinition scaled(AppDefinition app, double factor) {
        return app.withInstances((int) Math.min(AppLimits.INSTANCES_MAX, Math.ceil(app.instances() * factor)));
    }

    private static Result<Change> refuse(Kind kind, String message) {
        return new Result.Refused<>(Refusal.of(kind, message));
    }
}
