package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The next actions for one app.
 *
 * @param stop the instances to stop now
 * @param launch how many instances may be launched now
 * @param earlier the version to launch instead of the newest
 * @param available see {@link Progress}
 * @param complete whether the wanted instances are available, and no others are left
 * @param reviewAt when the plan may change without an event
 */
record Plan(
        List<Instance> stop,
        int launch,
        Optional<App> earlier,
        int available,
        int goal,
        boolean complete,
        Instant reviewAt) {
    /** Stops all instances. The deployment completes only if the version has been proven. */
    static Plan asleep(List<Instance> instances, boolean proven) {
        return new Plan(removal(instances).stop(), 0, Optional.empty(), 0, proven ? 0 : 1, proven, Instant.MAX);
    }

    Plan atGoal() {
        return new Plan(stop, launch, earlier, Math.max(available, goal), goal, complete, reviewAt);
    }

    static Plan removal(List<Instance> instances) {
        var live = instances.stream().filter(instance -> !instance.stopping()).toList();
        return new Plan(live, 0, Optional.empty(), 0, 0, instances.isEmpty(), Instant.MAX);
    }
}
