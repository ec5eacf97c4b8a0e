package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.resource.ResourceUnit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The contract tests that every resource type must pass. Extend this class in the type's tests, with {@link #settings}
 * under which it detects some of its resource.
 */
@Stable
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
    void shouldKeepItsPolicyAndDevicesAfterARestart() {
        var type = start();
        var policy = type.unitPolicy();
        var devices = devices(type);
        if (policy != UnitPolicy.WHOLE) {
            assertThat(devices)
                    .as("Policy %s needs units(); a plain amount has no devices", policy)
                    .isNotEmpty();
        }

        var restarted = start();

        assertThat(restarted.unitPolicy()).isEqualTo(policy);
        assertThat(devices(restarted))
                .as("Devices must be stable, because running tasks refer to them")
                .isEqualTo(devices);
    }

    @Test
    void shouldBindASharedUnitToSeveralTasks() {
        var type = start();
        var half = Value.Scalar.of(0.5);
        if (type.unitPolicy() != UnitPolicy.SHARED || type.validate(half).isPresent()) {
            return;
        }
        checkVariables(type.environment(half));
        var unit = healthyUnits(type).stream().limit(1).toList();
        var launches = runtimes().stream()
                .flatMap(runtime -> Stream.of(launch(runtime), launch(runtime)))
                .map(plain -> requesting(plain, type, half, unit))
                .toList();

        launches.forEach(launch -> checkApplicable(launch, type.bind(launch, unit)));

        if (type instanceof Isolator isolator) {
            launches.forEach(launch -> isolator.cleanup(launch.config().containerId()));
        }
    }

    @Test
    void shouldChooseTheRequestedNumberOfFreeUnits() {
        var type = start();
        var units = choosable(type);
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
        var units = choosable(type);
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
            var launch = requesting(launch(runtime), type, request, chosen);

            checkApplicable(launch, type.bind(launch, chosen));

            assertThat(amount(type)).as("Detection must include what is in use").isEqualTo(total);
            if (type instanceof Isolator isolator) {
                isolator.cleanup(launch.config().containerId());
            }
        }
    }

    private static Launch requesting(Launch plain, ResourceType type, Value request, List<String> units) {
        var task = plain.config().task();
        var config = plain.config().withTask(task.with(task.resources().with(type.name(), request)));
        return new Launch(config, plain.limits(), plain.uid(), Map.of(type.name(), units), List.of(), plain.gid());
    }

    private Map<String, String> devices(ResourceType type) {
        return type.units(host()).stream()
                .collect(Collectors.toMap(ResourceUnit::id, ResourceUnit::device, (first, second) -> first));
    }

    /** Returns the units that the agent could pass to one call of {@code choose}. */
    private List<String> choosable(ResourceType type) {
        var units = healthyUnits(type);
        var devices = devices(type);
        return type.unitPolicy() == UnitPolicy.ONE_DEVICE
                ? units.stream()
                        .filter(unit -> Objects.equals(devices.get(unit), devices.get(units.getFirst())))
                        .toList()
                : units;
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
