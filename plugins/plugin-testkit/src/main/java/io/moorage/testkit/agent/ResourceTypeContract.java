package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.resource.ResourceUnit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The contract tests that every resource type must pass. Extend this class in the type's tests, with {@link #settings}
 * under which it detects some of its resource.
 */
public abstract class ResourceTypeContract extends ExtensionContract<ResourceType> {
    private static final int SEEDS = 50;

    /** Creates the contract. */
    protected ResourceTypeContract() {}

    /** Returns the host on which the resource is detected. */
    protected HostFacts host() {
        return new HostFacts(8, 16L << 30, 100L << 30, directory().toString());
    }

    @Test
    void shouldNotReplaceABuiltInResource() {
        assertThat(start().name())
                .as("The agent detects this resource itself")
                .isNotIn(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.PORTS);
    }

    @Test
    void shouldDetectTheSameUnitsAfterARestart() {
        var type = start();
        var ids = type.units(host()).stream().map(ResourceUnit::id).toList();
        assertThat(ids).as("Unit IDs must be unique").doesNotHaveDuplicates();
        assertThat(type.detectionInterval()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));

        var restarted = start();

        assertThat(restarted.units(host()).stream().map(ResourceUnit::id))
                .as("Unit IDs must be stable, because the agent stores assignments by ID")
                .containsExactlyInAnyOrderElementsOf(ids);
        assertThat(amount(restarted)).isEqualTo(amount(type));
    }

    @Test
    void shouldChooseTheRequestedNumberOfFreeUnits() {
        var type = start();
        var units = healthyUnits(type);
        var config = launch(TaskRuntime.PROCESS).config();
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            var free = units.stream().filter(unit -> random.nextInt(3) > 0).toList();
            int count = random.nextInt(free.size() + 1);
            if (count > 0 && type.validate(Value.Scalar.of(count)).isEmpty()) {
                assertThat(type.choose(free, count, config))
                        .as("choose() must return %d distinct units of %s", count, free)
                        .hasSize(count)
                        .doesNotHaveDuplicates()
                        .isSubsetOf(free);
            }
        }
    }

    @Test
    void shouldBindInEachRuntimeAndStillReportUnitsInUse() {
        var type = start();
        var units = healthyUnits(type);
        var total = amount(type);
        var request = IntStream.rangeClosed(1, units.size())
                .<Value>mapToObj(Value.Scalar::of)
                .filter(one -> type.validate(one).isEmpty())
                .findFirst()
                .orElse(total);
        var chosen = !units.isEmpty() && request instanceof Value.Scalar count
                ? units.subList(0, (int) count.units())
                : units;
        assertThat(type.validate(request)).as("Some request must be valid").isEmpty();
        checkVariables(type.environment(request));
        for (var runtime : runtimes()) {
            var plain = launch(runtime);
            var task = plain.config().task();
            var config = plain.config()
                    .withTask(task.toBuilder()
                            .resources(task.resources().with(type.name(), request))
                            .build());
            var launch = new Launch(config, plain.limits(), plain.uid(), Map.of(type.name(), chosen), List.of());

            checkApplicable(launch, type.bind(launch, chosen));

            assertThat(amount(type)).as("Detection must include what is in use").isEqualTo(total);
            if (type instanceof Isolator isolator) {
                isolator.cleanup(config.containerId());
            }
        }
    }

    private List<String> healthyUnits(ResourceType type) {
        return type.units(host()).stream()
                .filter(unit -> unit.problem().isEmpty())
                .map(ResourceUnit::id)
                .toList();
    }

    private Value amount(ResourceType type) {
        int units = healthyUnits(type).size();
        return units > 0
                ? Value.Scalar.of(units)
                : type.detect(host())
                        .orElseThrow(
                                () -> new AssertionError(
                                        "Nothing was detected. Override settings() so that the type finds some of its resource."));
    }
}
