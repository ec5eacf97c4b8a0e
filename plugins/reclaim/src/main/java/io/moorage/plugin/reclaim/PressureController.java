package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.plugin.reclaim.MemoryForecast.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.pf4j.Extension;

/**
 * The default QoS controller. It evicts before memory runs short, when a regular task waits longer than usual, and when
 * a revocable task starves.
 *
 * <p>It acts on measured use and not on the estimate, which drops to zero whenever the agent restarts.
 */
@Extension
public final class PressureController implements QosController, Configurable {
    private static final String SHORT_OF_MEMORY = "The agent is short of memory.";
    /** Samples are frequent when memory is scarce. One allocation between two of them is not a trend. */
    private static final Duration TREND_SPAN = Duration.ofSeconds(1);

    private final PressureWatch cpuPressure = new PressureWatch(PressureWatch.Kind.CPU);
    private final PressureWatch memPressure = new PressureWatch(PressureWatch.Kind.MEMORY);
    private final StarvationWatch starvation = new StarvationWatch();
    private ReclaimSettings settings = ReclaimSettings.DEFAULTS;
    /** From the newest reading that is {@link #TREND_SPAN} old to the previous one. */
    private final List<Reading> readings = new ArrayList<>();

    @Override
    public String name() {
        return "pressure";
    }

    @Override
    public List<Setting<?>> settings() {
        return ReclaimSettings.DECLARED;
    }

    @Override
    public void configure(Settings values) {
        settings = ReclaimSettings.of(values);
    }

    @Override
    public List<Eviction> evictions(HostSample sample, Resources reclaimed) {
        var forMemory = forMemory(sample);
        var forMemWait = graceful(memPressure.victims(sample), "A regular task was waiting for memory.");
        var forCpuWait = graceful(cpuPressure.victims(sample), "A regular task was waiting for CPU.");
        var starved = graceful(starvation.victims(sample), "The task got almost no CPU on this agent.");
        // One eviction may relieve several causes, so only the most urgent one acts.
        return Stream.of(forMemory, forMemWait, forCpuWait, starved)
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private List<Eviction> forMemory(HostSample sample) {
        var reading = Reading.of(sample);
        while (readings.size() > 1
                && sample.time().minus(readings.get(1).time()).compareTo(TREND_SPAN) >= 0) {
            readings.removeFirst();
        }
        double shortageNow =
                new MemoryForecast(sample, readings.isEmpty() ? reading : readings.getLast()).shortageNow();
        readings.add(reading);
        double shortageSoon = new MemoryForecast(sample, readings.getFirst()).shortageSoon(settings.warmUp());

        var evictions = new LinkedHashMap<ContainerId, Eviction>();
        var revocable = sample.revocable();
        for (var victim : Victims.choose(revocable, ContainerSample::memBytes, shortageNow)) {
            evictions.put(victim.containerId(), new Eviction(victim.containerId(), SHORT_OF_MEMORY, true));
        }
        long leaving = sample.containers().stream()
                .filter(container -> container.revocable()
                        && (container.terminating() || evictions.containsKey(container.containerId())))
                .mapToLong(ContainerSample::memBytes)
                .sum();
        var staying = revocable.stream()
                .filter(container -> !container.terminating() && !evictions.containsKey(container.containerId()))
                .toList();
        var victims = Victims.choose(staying, ContainerSample::memBytes, shortageSoon - leaving);
        graceful(victims, SHORT_OF_MEMORY).forEach(eviction -> evictions.put(eviction.containerId(), eviction));
        return List.copyOf(evictions.values());
    }

    private static List<Eviction> graceful(List<ContainerSample> victims, String cause) {
        return victims.stream()
                .map(victim -> new Eviction(victim.containerId(), cause, false))
                .toList();
    }
}
