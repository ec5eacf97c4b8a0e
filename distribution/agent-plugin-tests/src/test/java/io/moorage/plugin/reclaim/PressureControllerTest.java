package io.moorage.plugin.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PressureControllerTest {
    private final FakeHost host = new FakeHost();
    private final PressureController controller = new PressureController();
    private final FakeHost.Task service =
            host.regular("service", 8, 8000).using(1.6, 1000).aged(1000);

    @BeforeEach
    void fillTheAgent() {
        host.revocable("old", 2, 2000).using(2, 2000).aged(5000);
        host.revocable("young", 2, 2000).using(2, 2000).aged(10);
        host.revocable("middle", 2, 2000).using(2, 2000).aged(500);
        assertThat(run(600)).isEmpty();
    }

    @Test
    void shouldEvictOnlyTheYoungestAheadOfSlowGrowth() {
        host.physicalMib = 9000;
        var evicted = new ArrayList<String>();
        while (service.memMib < 1900) {
            service.memMib += 20;
            evicted.addAll(run(1));
        }

        assertThat(evicted).containsExactly("young");
    }

    @Test
    void shouldNotMistakeOneAllocationBetweenFrequentSamplesForGrowth() {
        for (int i = 0; i < 20; i++) {
            service.memMib += i == 10 ? 100 : 0;

            assertThat(controller.evictions(host.after(Duration.ofMillis(200)), Resources.NONE))
                    .isEmpty();
        }
    }

    @Test
    void shouldKillAtOnceWhenGrowthOutrunsTheGracePeriod() {
        host.physicalMib = 8500;
        host.tasks.get("middle").terminating = true;
        service.memMib += 700;

        assertThat(run(1)).containsExactly("middle!", "young");
    }

    @Test
    void shouldAllowAGracePeriodWhileTheHostHasMemory() {
        host.physicalMib = 64_000;
        service.memMib += 2000;

        assertThat(run(1)).containsExactlyInAnyOrder("young", "middle", "old");
    }

    @Test
    void shouldUseTheCapacityIfAvailableMemoryIsUnknown() {
        host.physicalMib = 0;
        service.memMib += 500;

        assertThat(run(1)).contains("young!");
    }

    @Test
    void shouldEvictWhenOtherProcessesFillTheHost() {
        host.physicalMib = 7300;

        assertThat(run(5)).containsExactly("young");
    }

    @Test
    void shouldMakeRoomForANewRegularTask() {
        host.regular("new", 1, 2500);

        assertThat(run(5)).containsExactly("young");
    }

    @Test
    void shouldPreferOneLargeVictimToSmallOnesThatDoNotSuffice() {
        host.revocable("tiny", 0.1, 100).using(0, 100).aged(2);
        host.regular("new", 1, 2500);

        assertThat(run(1)).containsExactly("young");
    }

    @Test
    void shouldEvictOnlyForSustainedCpuWait() {
        service.cpuWait = 0.6;
        assertThat(run(9)).isEmpty();
        service.cpuWait = 0;
        run(1);
        service.cpuWait = 0.6;

        assertThat(run(9)).isEmpty();
        assertThat(run(60)).containsExactly("young");
    }

    @Test
    void shouldNotBlameRevocableWorkWhenAServiceCompetesWithItself() {
        service.cpus = 5.3;
        service.cpuWait = 0.6;
        host.tasks.values().stream().filter(task -> task != service).forEach(task -> task.cpus = 0.8);

        assertThat(run(1200)).isEmpty();
    }

    @Test
    void shouldStopEvictingIfThatDoesNotHelp() {
        service.cpuWait = 0.6;
        var evicted = new ArrayList<String>();
        for (int second = 0; second < 600; second++) {
            for (var victim : run(1)) {
                evicted.add(victim);
                host.tasks.remove(victim);
                host.revocable(victim + "+", 2, 0).using(2, 0);
            }
        }

        assertThat(evicted).hasSize(4).doesNotContain("old");
    }

    @Test
    void shouldEvictForMemoryWaitOnlyIfTheHostCannotServeTheRequest() {
        service.memWait = 0.3;
        assertThat(run(60)).isEmpty();
        service.memWait = 0.6;
        host.physicalMib = 9000;

        assertThat(run(60)).containsExactly("young");
    }

    @Test
    void shouldEvictAStarvedTaskOnceItHasWaitedAsLongAsItRan() {
        service.cpus = 8;
        host.tasks.values().stream().filter(task -> task != service).forEach(task -> {
            task.cpus = 0.01;
            task.cpuWait = 1;
        });

        assertThat(run(600)).isEmpty();
        assertThat(run(100)).containsExactly("young");
        assertThat(run(500)).containsExactly("middle");
    }

    @Test
    void shouldNotTakeASleepingTaskForAStarvedOne() {
        var young = host.tasks.get("young");
        young.cpus = 0;
        young.cpuWait = 1;
        run(5);
        young.cpuWait = 0;

        assertThat(run(2000)).isEmpty();
    }

    /** Returns the evicted containers, with an exclamation mark if immediate. They stay, as terminating. */
    private List<String> run(int seconds) {
        var evicted = new ArrayList<String>();
        for (int second = 0; second < seconds; second++) {
            for (var eviction : controller.evictions(host.after(1), Resources.NONE)) {
                var id = eviction.containerId().value();
                host.tasks.get(id).terminating = true;
                evicted.add(eviction.immediate() ? id + "!" : id);
            }
        }
        return evicted;
    }
}
