package io.moorage.plugin.cpuset;

import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.resource.ResourceUnit;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.pf4j.Extension;

/** Pins a task to the cores that it requested from a reserved pool, and keeps every other task out of the pool. */
@Extension
public final class ExclusiveCores implements ResourceType, Isolator, Configurable {
    private static final Setting<NavigableSet<Integer>> CORES =
            Setting.of("cores", "the CPUs to reserve for exclusive use, such as 2-7", CpuList::parse);

    private NavigableSet<Integer> pool = new TreeSet<>();

    @Override
    public String name() {
        return "cores";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(CORES);
    }

    @Override
    public void configure(Settings settings) {
        pool = settings.get(CORES);
        var available = HostCpus.available();
        if (pool.containsAll(available) || pool.stream().noneMatch(available::contains)) {
            throw new IllegalArgumentException(
                    "Setting 'cores' must name some of this host's CPUs (%s) and leave at least one for other tasks."
                            .formatted(CpuList.format(available)));
        }
    }

    /** Lists the threads of a physical core together, so that they tend to go to the same task. */
    @Override
    public List<ResourceUnit> units(HostFacts host) {
        var available = HostCpus.available();
        var byCore =
                pool.stream().collect(Collectors.groupingBy(HostCpus::firstSibling, TreeMap::new, Collectors.toList()));
        return byCore.values().stream()
                .flatMap(List::stream)
                .map(cpu -> available.contains(cpu)
                        ? ResourceUnit.healthy(cpu.toString())
                        : ResourceUnit.unhealthy(cpu.toString(), "offline or not available to the agent"))
                .toList();
    }

    @Override
    public Preparation prepare(Launch launch) {
        var own = launch.units(name());
        var cpus = own.isEmpty() ? sharedCpus() : String.join(",", own);
        if (cpus.isEmpty()) {
            return new Preparation.Refused("No CPU outside the reserved cores is online. Reserve fewer cores.");
        }
        var isolation = launch.unchanged().withVariable("MOORAGE_CPUSET", cpus);
        return launch.config().hasImage()
                ? isolation.withDockerOption("cpuset-cpus", cpus)
                : isolation.withExecPrefix(List.of("taskset", "--cpu-list", cpus));
    }

    private String sharedCpus() {
        var shared = HostCpus.available();
        shared.removeAll(pool);
        return CpuList.format(shared);
    }
}
