package io.moorage.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DevicesTest {
    /** The master counts running tasks in any order, and must arrive at what a scheduler predicted launch by launch. */
    @ParameterizedTest
    @EnumSource(names = {"SHARED", "ONE_DEVICE"})
    void shouldPredictWhatTheTasksLeaveAndHowManyMoreFit(UnitPolicy policy) {
        var sizes = policy == UnitPolicy.SHARED ? Map.<String, Integer>of() : Map.of("a", 3, "b", 5);
        var agent = new AgentInfo("h", "10.0.0.1", 1, amount(8000), new TreeMap<>(), "test")
                .withUnits(new TreeMap<>(Map.of("r", new UnitLayout(policy, new TreeMap<>(sizes), new TreeSet<>()))));
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var running = new ArrayList<Devices.Use>();
            var devices = Devices.of(agent);
            for (int step = 0; step < 20; step++) {
                var wanted = amount(random.nextBoolean() ? 1000L * random.nextInt(1, 4) : 100L * random.nextInt(1, 16));
                assertThat(devices.howMany(wanted))
                        .as("seed %d", seed)
                        .isEqualTo(Stream.iterate(devices, free -> free.fits(wanted), free -> free.after(wanted))
                                .count());
                assertThat(devices.problem(wanted).isEmpty()).isEqualTo(devices.fits(wanted));
                assertThat(devices.fits(devices.whole(wanted))).isTrue();
                if (devices.fits(wanted)) {
                    running.add(new Devices.Use(wanted, devices.choose(wanted)));
                    Collections.shuffle(running, random);
                    assertThat(devices.after(wanted)).as("seed %d", seed).isEqualTo(Devices.of(agent, running));
                } else if (!running.isEmpty()) {
                    running.removeLast();
                }
                devices = Devices.of(agent, running);
                assertThat(running.stream()
                                .mapToLong(use -> use.resources().thousandths("r"))
                                .sum())
                        .isLessThanOrEqualTo(8000);
            }
        }
    }

    private static Resources amount(long thousandths) {
        return Resources.NONE.with("r", new Value.Scalar(thousandths));
    }
}
