package io.moorage.service.discovery;

import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.RouteOwners;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Numbers the changes of the catalog, so that a poll costs only as much as has changed. Not stored. */
final class Revisions implements EngineListener {
    /** The revision of a client that has nothing from this scheduler yet. */
    static final long NONE = -1;

    private final NavigableMap<Long, Key> idsByRevision = new TreeMap<>();
    private final Map<String, Long> revisionsById = new HashMap<>();
    private final Map<TaskId, Long> withdrawals = new HashMap<>();
    private final RouteOwners routes;
    private long latest;
    private long lastRemoval;

    /** The ID of an entry, which is also that of an app unless another plugin has published it. */
    record Key(String id, Optional<AppId> app) {}

    Revisions(Collection<App> apps, RouteOwners routes) {
        this.routes = routes;
        apps.forEach(app -> changed(app.id()));
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        var id = after.or(() -> before).orElseThrow().id();
        after.ifPresentOrElse(app -> changed(id), () -> removed(id.value()));
        // An app that changes its role disappears for the callers of its old role.
        if (before.isPresent() && !before.map(Revisions::role).equals(after.map(Revisions::role))) {
            lastRemoval = latest;
        }
        Stream.concat(before.stream(), after.stream())
                .flatMap(routes::queuedWith)
                .distinct()
                .forEach(this::changed);
    }

    @Override
    public void instanceChanged(Optional<Instance> before, Optional<Instance> after) {
        var instance = after.or(() -> before).orElseThrow();
        var was = before.filter(Instance::serves).map(Instance::place);
        var is = after.filter(Instance::serves).map(Instance::place);
        boolean fallbackChanged =
                before.filter(Instance::workedUntilUnreachable).isPresent()
                        != after.filter(Instance::workedUntilUnreachable).isPresent();
        if ((!was.equals(is) || fallbackChanged)
                && revisionsById.containsKey(instance.appId().value())) {
            changed(instance.appId());
        }
        if (after.isEmpty() || is.isPresent()) {
            withdrawals.remove(instance.taskId());
        } else if (was.isPresent()) {
            withdrawals.put(instance.taskId(), latest);
        }
    }

    long latest() {
        return latest;
    }

    /** Returns the IDs of the entries that changed after a revision, by the revision of their last change. */
    SortedMap<Long, Key> after(long revision) {
        return idsByRevision.tailMap(revision, false);
    }

    boolean removedAfter(long revision) {
        return lastRemoval > revision;
    }

    /** Returns the first revision without the instance; 0 if this scheduler has never listed it. */
    long withdrawal(Instance instance) {
        return withdrawals.getOrDefault(instance.taskId(), 0L);
    }

    void changed(AppId id) {
        changed(new Key(id.value(), Optional.of(id)));
    }

    void changed(String id) {
        changed(new Key(id, Optional.empty()));
    }

    private void changed(Key key) {
        Optional.ofNullable(revisionsById.put(key.id(), ++latest)).ifPresent(idsByRevision::remove);
        idsByRevision.put(latest, key);
    }

    void removed(String id) {
        Optional.ofNullable(revisionsById.remove(id)).ifPresent(idsByRevision::remove);
        lastRemoval = ++latest;
    }

    private static Role role(App app) {
        return app.definition().roles().role();
    }
}
