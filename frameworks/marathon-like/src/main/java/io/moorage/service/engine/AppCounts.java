package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Running totals of one app's instances, so that a list of apps visits none of them. */
public final class AppCounts {
    private final Map<Instant, Integer> byConfig = new HashMap<>(2);
    private int total;
    private int running;
    private int unreachable;
    private int working;
    private int healthy;
    private int unhealthy;
    private int noLongerReady;
    private int troubled;
    private int unproven;

    AppCounts() {}

    /** Counts an instance with 1, and takes it out with -1. */
    void add(Instance instance, int change) {
        var health = instance.healthy();
        var serving = instance.serving();
        boolean checked = instance.running() && instance.checked();
        byConfig.merge(instance.configVersion(), change, (count, more) -> count + more == 0 ? null : count + more);
        total += change;
        running += instance.running() ? change : 0;
        unreachable += instance.unreachable() ? change : 0;
        working += instance.works() ? change : 0;
        healthy += checked && health.orElse(false) ? change : 0;
        unhealthy += checked && !health.orElse(true) ? change : 0;
        noLongerReady += serving.noLongerReady() ? change : 0;
        troubled += instance.failsChecks() ? change : 0;
        unproven += (checked && !health.orElse(false)) || (instance.running() && !serving.ready()) ? change : 0;
    }

    public int total() {
        return total;
    }

    public int running() {
        return running;
    }

    /** Returns the number of instances that are staging or starting. */
    public int staged() {
        return total - running - unreachable;
    }

    public int unreachable() {
        return unreachable;
    }

    /** Returns the number of instances that {@link Instance#works work}. */
    public int working() {
        return working;
    }

    /** Returns the number of running instances that have passed their latest health check. */
    public int healthy() {
        return healthy;
    }

    /** Returns the number of running instances that have failed it. */
    public int unhealthy() {
        return unhealthy;
    }

    public int noLongerReady() {
        return noLongerReady;
    }

    /** Returns the number of instances, running or not, that {@link Instance#failsChecks fail their checks}. */
    public int troubled() {
        return troubled;
    }

    /** Returns the number of running instances that have yet to pass their health or readiness check. */
    int unproven() {
        return unproven;
    }

    /** Returns the number of instances with another configuration than the app's. */
    public int outdated(App app) {
        return byConfig.entrySet().stream()
                .filter(config -> !app.hasConfig(config.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }
}
