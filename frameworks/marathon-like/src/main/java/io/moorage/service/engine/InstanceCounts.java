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
    private int unhealthy;

    InstanceCounts() {}

    /** Counts an instance with 1, and takes it out with -1. */
    void add(Instance instance, int change) {
        byCondition.merge(instance.condition(), change, Integer::sum);
        unhealthy += instance.healthy().orElse(true) ? 0 : change;
        if (instance.serves()) {
            var serving = servingByConfig.computeIfAbsent(instance.appId(), id -> new HashMap<>());
            serving.merge(instance.configVersion(), change, (count, more) -> count + more == 0 ? null : count + more);
            if (serving.isEmpty()) {
                servingByConfig.remove(instance.appId());
            }
        }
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
