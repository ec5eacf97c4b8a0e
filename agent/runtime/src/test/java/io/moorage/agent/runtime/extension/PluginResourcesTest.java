package io.moorage.agent.runtime.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.resource.ResourceUnit;
import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PluginResourcesTest {
    @TempDir
    Path directory;

    private final Seats seats = new Seats();
    private ExtendedRuntime agent;
    private volatile Resources total = Resources.NONE;
    private volatile Map<String, UnitLayout> layouts = Map.of();

    private static final class Seats implements ResourceType {
        final Map<ContainerId, List<String>> bound = new ConcurrentHashMap<>();
        volatile List<ResourceUnit> units = healthy(3);
        volatile UnitPolicy policy = UnitPolicy.WHOLE;
        volatile Optional<List<String>> choice = Optional.empty();

        @Override
        public String name() {
            return "seats";
        }

        @Override
        public UnitPolicy unitPolicy() {
            return policy;
        }

        @Override
        public Duration detectionInterval() {
            return Duration.ZERO;
        }

        @Override
        public List<ResourceUnit> units(HostFacts host) {
            return units;
        }

        @Override
        public List<String> choose(List<String> free, int count, ContainerConfig config) {
            return choice.orElse(free.subList(0, count));
        }

        @Override
        public Preparation bind(Launch launch, List<String> chosen) {
            bound.put(launch.config().containerId(), chosen);
            return launch.unchanged();
        }
    }

    @BeforeEach
    void start() throws Exception {
        open(List.of());
    }

    private void open(List<ContainerConfig> known) throws ExtensionException {
        agent = FakeRuntime.in(directory);
        agent.put(seats);
        agent.recover(known).extensions.subscribe(Resources.NONE, changed -> total = changed);
        agent.extensions.subscribeUnits(changed -> layouts = changed);
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldNeverAssignUnitTwiceAcrossConcurrentLaunchesRestartsAndReinstalls(long seed) throws Exception {
        var random = new Random(seed);
        var running = new ArrayList<ContainerConfig>();
        seats.units = IntStream.range(0, 8)
                .mapToObj(i -> ResourceUnit.healthy(" =\\#" + i + (char) random.nextInt(0xa0, 0xd000)))
                .toList();
        agent.put(seats);
        for (int round = 0; round < 10; round++) {
            while (running.size() < 4) {
                agent.launch(task(2));
                running.add(agent.launched.getLast());
            }
            running.forEach(config -> agent.events.started(config.containerId()));
            assertThat(running.stream().flatMap(config -> seats.bound.get(config.containerId()).stream()))
                    .hasSize(8)
                    .doesNotHaveDuplicates();
            if (random.nextBoolean()) {
                agent.close();
                open(running);
            } else {
                agent.extensions.remove("seats");
                agent.put(seats);
            }
            for (int kills = random.nextInt(4); kills > 0; kills--) {
                kill(running.remove(random.nextInt(running.size())).containerId());
            }
            assertThat(total.units("seats")).isEqualTo(8);
        }
    }

    @Test
    void shouldWithdrawFailedUnitOnlyAfterItsTaskTerminates() {
        var holder = running(1);

        seats.units = List.of(
                ResourceUnit.unhealthy("0", "hot"), ResourceUnit.unhealthy("1", "cold"), ResourceUnit.healthy("2"));

        Await.until("the free unit is withdrawn", () -> total.units("seats") == 2);
        assertThat(agent.extensions.problem("seats").orElseThrow()).contains("unit '0' is unhealthy: hot");
        assertThat(seats.bound.get(running(1))).containsExactly("2");
        kill(holder);
        assertThat(total.units("seats")).isEqualTo(1);
    }

    @Test
    void shouldRejectInvalidRequestsAndChoices() {
        running(1);
        assertThat(agent.failure(task(0.5))).contains("'seats' has whole units");
        assertThat(agent.failure(task(3))).contains("only 2 healthy units");
        for (var choice : List.of(List.of("0", "1"), List.of("1", "1"), List.of("1"))) {
            seats.choice = Optional.of(choice);
            assertThat(agent.failure(task(2))).contains("resource type 'seats' chose " + choice);
        }
        agent.extensions.remove("seats");
        assertThat(total).isEqualTo(Resources.NONE);
        assertThat(agent.failure(task(1))).contains("'seats' was removed");
    }

    @Test
    void shouldOfferNothingUntilDetectionSucceeds() throws Exception {
        seats.units = Collections.nCopies(Detection.UNITS_MAX + 1, ResourceUnit.healthy("0"));
        agent.put(seats);
        assertThat(agent.failure(task(1))).contains("more than 100000 units");
        seats.units = seats.units.subList(0, 2);
        agent.put(seats);
        assertThat(agent.failure(task(1))).contains("unit '0' twice");
        assertThat(total).isEqualTo(Resources.NONE);

        seats.units = healthy(5);

        Await.until("the units are offered", () -> total.units("seats") == 5);
        assertThat(agent.extensions.problem("seats")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "5, 3"})
    void shouldTreatConfiguredAmountAsMaximum(int configured, int offered) {
        agent.extensions.subscribe(amount(configured), changed -> total = changed);

        assertThat(total).isEqualTo(amount(offered));
    }

    @Test
    void shouldWithholdUnitsOfShrunkExecutorAndKillOneThatOutgrowsThem() {
        var id = running(2);
        var config = agent.launched.getLast();

        agent.runtime.grow(config.withTask(task(1).build()), () -> {});
        Await.until("the idle unit is withheld", () -> total.units("seats") == 2);
        agent.runtime.grow(config.withTask(task(3).build()), () -> {});

        assertThat(agent.events.exited(id).message()).contains("cannot receive more units of 'seats'");
        assertThat(total).isEqualTo(amount(3));
    }

    @Test
    void shouldWaitForUnitsOfExitingExecutor() {
        var executor = ExecutorInfo.process(new ExecutorId("e"), Resources.NONE, CommandInfo.shell(":", Map.of()));
        var first = agent.launch(task(3).executor(Optional.of(executor)));
        agent.events.started(first);
        var next = agent.launch(task(1));
        running(0);

        kill(first);

        agent.events.started(next);
        assertThat(seats.bound.get(next)).containsExactly("0");
    }

    @Test
    void shouldWaitForUnitsOfRevocableTaskUntilItExitsOrTheWaiterIsKilled() {
        var revocable = agent.launch(task(0).resources(amount(3).asRevocable()));
        agent.events.started(revocable);
        var cancelled = agent.launch(task(1));
        var regular = agent.launch(task(2));
        running(0);

        kill(cancelled);
        kill(revocable);

        agent.events.started(regular);
        assertThat(seats.bound.get(regular)).containsExactly("0", "1");
        assertThat(total).isEqualTo(amount(3));
    }

    @Test
    void shouldKillContainerWhoseAssignmentsAreUnreadable() throws Exception {
        var id = running(1);
        agent.close();
        Files.writeString(directory.resolve("extensions/containers").resolve(id.value()), "version=2");

        open(agent.launched);

        assertThat(agent.events.exited(id).message()).contains("newer version");
    }

    @Test
    void shouldKeepSharesOfOneNameOnOneUnitAcrossARestart() throws Exception {
        seats.policy = UnitPolicy.SHARED;
        agent.put(seats);
        var first = runningOn("shared-1", 0.5);
        var whole = running(1);
        var other = runningOn("shared-2", 0.6);
        var known = List.copyOf(agent.launched);
        agent.close();
        open(known);

        var second = runningOn("shared-1", 0.5);
        kill(first);
        var third = runningOn("shared-1", 0.25);

        assertThat(Stream.of(first, second, third, whole, other)
                        .map(id -> seats.bound.get(id).getFirst()))
                .containsExactly("0", "0", "0", "1", "2");
        assertThat(total).isEqualTo(amount(3));
        assertThat(agent.events.failed(agent.launch(on("shared-1", 0.5))).sentence())
                .contains("other tasks hold 0.75");
        kill(second);
        kill(third);
        assertThat(seats.bound.get(running(1))).containsExactly("0");
    }

    @Test
    void shouldCloseASharedUnitThatFailsAndWithdrawItAfterItsLastTask() throws Exception {
        seats.policy = UnitPolicy.SHARED;
        agent.put(seats);
        var holder = runningOn("shared-1", 0.5);

        seats.units = List.of(ResourceUnit.unhealthy("0", "hot"), ResourceUnit.healthy("1"));
        agent.put(seats);

        assertThat(layouts.get("seats").unhealthy()).containsExactly("shared-1");
        assertThat(total).isEqualTo(amount(2));
        assertThat(agent.events.failed(agent.launch(on("shared-1", 0.5))).sentence())
                .contains("is unhealthy");
        kill(holder);
        assertThat(layouts.get("seats").unhealthy()).isEmpty();
        assertThat(total).isEqualTo(amount(1));
    }

    @Test
    void shouldTakeUnitsFromOneDeviceAndReportOnlyWhatTheMasterCannotCount() throws Exception {
        seats.policy = UnitPolicy.ONE_DEVICE;
        seats.units = healthy(6).stream()
                .map(unit -> unit.on(Integer.parseInt(unit.id()) % 2 == 0 ? "even" : "odd"))
                .toList();
        agent.put(seats);

        assertThat(seats.bound.get(runningOn("odd", 2))).containsExactly("1", "3");
        assertThat(layouts.get("seats").devices()).isEqualTo(Map.of("even", 3, "odd", 3));

        assertThat(seats.bound.get(running(2))).containsExactly("0", "2");
        assertThat(layouts.get("seats").devices()).isEqualTo(Map.of("even", 1, "odd", 3));
        assertThat(agent.events.failed(agent.launch(task(2))).sentence())
                .contains("only 1 healthy units are free on one device");
    }

    private ContainerId runningOn(String device, double count) {
        return agent.events.started(agent.launch(on(device, count))).containerId();
    }

    private static TaskInfoBuilder on(String device, double count) {
        return task(count).devices(new TreeMap<>(Map.of("seats", device)));
    }

    private ContainerId running(int count) {
        return agent.events.started(agent.launch(task(count))).containerId();
    }

    private void kill(ContainerId id) {
        agent.runtime.signal(id, 15);
        assertThat(agent.events.exited(id).exit()).isEqualTo(new ExitStatus.Signalled(15));
    }

    private static TaskInfoBuilder task(double count) {
        return ExtendedRuntime.shell(":").resources(amount(count));
    }

    private static Resources amount(double count) {
        return Resources.NONE.with("seats", Value.Scalar.of(count));
    }

    private static List<ResourceUnit> healthy(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> ResourceUnit.healthy(Integer.toString(i)))
                .toList();
    }
}
