package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The detector of revocable tasks that want CPU and get almost none, and so would never finish on this agent.
 *
 * <p>Nobody knows when the CPU will return, so a task waits for as long as it has already run. Whether it then stays or
 * moves, it loses at most twice the time of the better choice.
 */
final class StarvationWatch {
    private static final Duration PATIENCE_MIN = Duration.ofMinutes(5);
    private static final double REQUEST_SHARE_MIN = 0.1;
    private static final double WAIT_RATIO_MIN = 0.5;

    /** Without PSI, the kernel reports a wait only when the task next runs. */
    private static final Duration WAIT_REPORT_DELAY_MAX = Duration.ofMinutes(1);

    private record Starvation(Duration since, Duration lastWait, Duration patience) {}

    private Map<ContainerId, Starvation> starving = Map.of();

    /** Records a sample, and returns the containers to evict. */
    List<ContainerSample> victims(HostSample sample) {
        var current = new HashMap<ContainerId, Starvation>();
        var victims = new ArrayList<ContainerSample>();
        for (var task : sample.revocable()) {
            starvation(task, sample.time()).ifPresent(starvation -> {
                current.put(task.containerId(), starvation);
                if (sample.time().minus(starvation.since()).compareTo(starvation.patience()) >= 0) {
                    victims.add(task);
                }
            });
        }
        starving = current;
        return victims;
    }

    private Optional<Starvation> starvation(ContainerSample task, Duration now) {
        if (task.terminating()
                || task.cpus() >= REQUEST_SHARE_MIN * task.requested().units(Resources.CPUS)) {
            return Optional.empty();
        }
        var known = Optional.ofNullable(starving.get(task.containerId()));
        if (task.cpuWaitRatio() < WAIT_RATIO_MIN) {
            return known.filter(one -> now.minus(one.lastWait()).compareTo(WAIT_REPORT_DELAY_MAX) < 0);
        }
        return known.map(one -> new Starvation(one.since(), now, one.patience()))
                .or(() -> Optional.of(new Starvation(now, now, Collections.max(List.of(PATIENCE_MIN, task.age())))));
    }
}
