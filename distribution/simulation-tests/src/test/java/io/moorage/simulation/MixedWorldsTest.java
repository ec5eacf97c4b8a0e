package io.moorage.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("simulation")
@Tag("slow")
class MixedWorldsTest {
    private static final int REACH_SEEDS_MAX = 400;

    private static final List<String> FAULTS = List.of(
            "master killed",
            "master host lost power",
            "leader deposed",
            "leader paused",
            "sync stalled",
            "lease lapsed",
            "agent killed",
            "agent host lost power",
            "keeper killed",
            "task killed",
            "partition",
            "drop",
            "duplicate",
            "reorder",
            "plugin stopped",
            "host lost",
            "framework torn down",
            "stream broken",
            "plan lost",
            "clock stepped",
            "grid member lost",
            "grid lost",
            "grid append of unknown fate",
            "follower killed",
            "provider late call",
            "provider lost response",
            "provider lagging list",
            "provider throttled",
            "provider outage",
            "provider no capacity",
            "provider never joins",
            "provider interruption",
            "provider machine vanished");

    /** The properties choose the first seed and the number of seeds. */
    @Test
    void shouldKeepAllInvariantsInASweep() {
        var first = Long.getLong("moorage.simulation.seed");
        long count = Long.getLong("moorage.simulation.seeds", first == null ? Seeds.count(3, 100) : 1);

        var failures = Sweep.run(first == null ? 1 : first, count, seed -> new MixedWorld(seed).run(), System.out);

        assertThat(failures).as("failing seeds").isEmpty();
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldReachEveryFaultAndEveryPairOfFeaturesInOneWorld() {
        // given
        Set<String> missing = ConcurrentHashMap.newKeySet();
        missing.addAll(pairs(EnumSet.allOf(MixedFeature.class)));
        FAULTS.forEach(fault -> missing.add("fault " + fault));

        // when
        LongStream.rangeClosed(1, REACH_SEEDS_MAX)
                .takeWhile(seed -> !missing.isEmpty())
                .forEach(seed -> {
                    var world = new MixedWorld(seed).run();
                    missing.removeAll(pairs(MixedFeature.reachedIn(world)));
                    missing.removeAll(world.reached().keySet());
                });

        // then
        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "698, a machine starts after its deletion",
        "851, a service replaces a task on an agent that is held for a starved role",
        "1227, a teardown overtakes the creation of a volume",
        "2285, an agent that is held for a starved role goes down for maintenance",
        "3106, the clock is stepped while a turn waits for its commit",
        "3144, the submission of a job has no response and is repeated",
        "3246, a machine joins after its pool has given it up",
        "16706, the removal of a cron job has no response and is repeated",
        "29094, other frameworks fill every machine of a pool",
        "54396, the clock is stepped while a create call may still take effect",
        "70457, an agent returns while its framework is disconnected",
        "85884, offers follow an offer cycle that made none"
    })
    @Tag("full")
    @Tag("simulation")
    void shouldKeepAllInvariantsInARareWorld(long seed, String description) {
        new MixedWorld(seed).run();
    }

    private static Set<String> pairs(Set<MixedFeature> features) {
        return features.stream()
                .flatMap(one -> features.stream().map(other -> one + " with " + other))
                .collect(Collectors.toSet());
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldRepeatAWorldExactly() {
        long seed = LongStream.iterate(1, next -> next + 1)
                .filter(next -> MixedFeature.drawnFrom(next).size() == MixedFeature.values().length)
                .findFirst()
                .orElseThrow();

        var once = new MixedWorld(seed).run();
        var twice = new MixedWorld(seed).run();

        assertThat(twice.traceLines()).isEqualTo(once.traceLines());
        assertThat(twice.reached()).isEqualTo(once.reached());
    }

    @Test
    void shouldContinueASweepAfterFailuresAndListThemAll() {
        // given
        var output = new ByteArrayOutputStream();
        Set<Long> seeds = ConcurrentHashMap.newKeySet();

        // when
        var failures = Sweep.run(
                1000,
                300,
                seed -> {
                    seeds.add(seed);
                    if (seed == 1001 || seed == 1299) {
                        throw new SimWorld(seed).broken("I1: broken.");
                    }
                },
                new PrintStream(output, true, UTF_8));

        // then
        assertThat(seeds).hasSize(300).contains(1000L, 1299L);
        assertThat(failures).isEqualTo(Map.of(1001L, "I1: broken.", 1299L, "I1: broken."));
        assertThat(output.toString(UTF_8))
                .containsSubsequence(
                        "Seed 1001 failed",
                        "Seeds 1000 to 1249 are done",
                        "Seeds 1000 to 1299 are done",
                        "2 failed: [1001, 1299]");
    }
}
