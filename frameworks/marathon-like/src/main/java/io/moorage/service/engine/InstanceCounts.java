package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Running totals of the instances, for questions that are asked too often to visit them all. */
public final class InstanceCounts {
    private final Map<Instance.Condition, Integer> byCondition = new EnumMap<>(Instance.Condition.class);
    private final Map<AppId, Map<Instant, Integer>> servingByConfig = new HashMap<>();
    private final Map<AppId, AppCounts> byApp = new HashMap<>();
    private int unhealthy;

    InstanceCounts() {}

    /** Counts an instance with 1, and takes it out with -1. */
    void add(Instance instance, int change) {
        byCondition.merge(instance.condition(), change, Integer::sum);
        unhealthy += instance.healthy().orElse(true) ? 0 : change;
        var ofApp = byApp.computeIfAbsent(instance.appId(), id -> new AppCounts());
        ofApp.add(instance, change);
        if (ofApp.total() == 0) {
            byApp.remove(instance.appId());
        }
        if (instance.serves()) {
            var serving = servingByConfig.computeIfAbsent(instance.appId(), id -> new HashMap<>());
            serving.merge(instance.configVersion(), change, (count, more) -> count + more == 0 ? null : count + more);
            if (serving.isEmpty()) {
                servingByConfig.remove(instance.appId());
            }
        }
    }

    /** Returns the totals of one app, which are valid until one of its instances changes. */
    public AppCounts of(AppId id) {
        var known = byApp.get(id);
        return known == null ? new AppCounts() : known;
    }

    public int in(Instance.Condition condition) {
        return byCondition.getOrDefault(condition, 0);
    }

    public int unhealthy() {
        return unhealthy;
    }

    /** Returns whether an instance with another configuration gets traffic. */
    boolean olderServe(App app) {
        return !servingByConfig.getOrDefault(app.id(), Map.of()).keySet().stream()
                .allMatch(app::hasConfig);
    }
}
