package io.moorage.simulation;

import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.LendingPause;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.settings.Settings;
import io.moorage.link.ReclaimEstimate;
import io.moorage.plugin.reclaim.PeakEstimator;
import io.moorage.plugin.reclaim.PressureController;
import io.moorage.simulation.Observed.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The production estimator, controller and lending pause of one host. Services use a tenth of their requests, except for a spike of
 * memory in each period. I30 requires that one spike evicts each victim once.
 */
final class ReclaimingHost {
    private static final int PERIOD = 75;
    private static final int SPIKE = 12;
    private static final Map<String, String> SETTINGS = Map.of("warm-up", "10s", "window", "20s");

    private final Observed seen;
    private final Observed.Host host;
    private final PeakEstimator estimator = new PeakEstimator();
    private final PressureController controller = new PressureController();
    private final LendingPause pause = new LendingPause();
    private final Map<String, List<Run>> victims = new HashMap<>();

    ReclaimingHost(Observed seen, Observed.Host host) {
        this.seen = seen;
        this.host = host;
        estimator.configure(Settings.of(estimator.settings(), SETTINGS));
        controller.configure(Settings.of(controller.settings(), SETTINGS));
    }

    /** Call it every second. */
    void sample(SimAgent agent) {
        var sample = new HostSample(
                seen.world.lived(),
                Duration.ofSeconds(1),
                agent.info().resources().scalars(),
                OptionalLong.empty(),
                host.running.stream().map(this::usage).toList());
        var reclaimed = estimator.estimate(sample);
        var evictions = controller.evictions(sample, reclaimed);
        boolean paused = pause.observe(sample, evictions);
        if (paused || reclaimed.units(Resources.MEM) < host.reclaimed.mem()) {
            host.shrankAt = seen.now();
        }
        host.reclaimed =
                new Load.Size((int) reclaimed.thousandths(Resources.CPUS), (int) reclaimed.units(Resources.MEM), 0);
        for (var run : host.running) {
            if (evictions.stream().anyMatch(one -> one.containerId().equals(run.process.config.containerId()))) {
                evicted(run);
            }
        }
        agent.handle(new AgentInput.Estimated(
                new ReclaimEstimate(sample.requested(), reclaimed, Optional.empty(), List.of(), paused)));
        evictions.forEach(eviction -> agent.handle(new AgentInput.Evict(eviction)));
    }

    private void evicted(Run run) {
        var earlier = victims.computeIfAbsent(run.index(), index -> new ArrayList<>());
        if (!earlier.contains(run)) {
            seen.require(
                    earlier.isEmpty() || earlier.getLast().stoppedAt() < seen.now() - SPIKE,
                    "I30: one spike evicted %s twice.",
                    run);
            earlier.add(run);
            seen.world.reach(earlier.size() < 3 ? "eviction" : "third eviction");
        }
    }

    private ContainerSample usage(Run run) {
        double rise = Math.max(0, seen.now() % PERIOD - (PERIOD - SPIKE)) / SPIKE;
        boolean service = run.load.kind == Load.Kind.SERVICE;
        return new ContainerSample(
                run.process.config.containerId(),
                run.revocable,
                run.process.config.task().resources().scalars(),
                Duration.ofMillis((long) (1000 * (seen.now() - run.start))),
                run.load.size.cpus() / 1000.0 * (service ? 0.1 : 0.9),
                (long) (run.load.size.mem() * (service ? 0.1 + 0.9 * rise : 0.9) * (1 << 20)),
                0,
                0,
                run.killed());
    }
}
