package io.moorage.everywhere;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.pf4j.Extension;

/**
 * The plugin's entry point. {@code @Extension} makes the compiler list this class in {@code META-INF/extensions.idx},
 * where the master finds it.
 */
@Extension
public final class EverywhereFactory implements SchedulerFactory {
    /** A plugin may serve {@code /moorage/v1/ID}, where the ID comes from {@code plugin.properties}. */
    static final String PATH = "/moorage/v1/everywhere";

    @Override
    public SchedulerDescription describe() {
        var failoverTimeout = Duration.ofDays(7); // how long tasks survive with no leader or with a broken plugin zip
        var able = Set.of(FrameworkCapability.PARTITION_AWARE); // report unreachable tasks as such, not as lost
        // The empty strings mean: run as the agent's user, no hostname, no web UI.
        var framework = new FrameworkInfo("everywhere", "", List.of(Role.DEFAULT), failoverTimeout, able, "", "");
        return new SchedulerDescription(framework, List.of(PATH));
    }

    /** Called at each start and whenever this master becomes leader. Only stored state carries over. */
    @Override
    public Scheduler create(Start start) {
        return new EverywhereScheduler(start);
    }
}
