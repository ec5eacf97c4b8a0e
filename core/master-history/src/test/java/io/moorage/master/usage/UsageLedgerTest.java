package io.moorage.master.usage;

import static io.moorage.master.usage.UsageFixture.AGENT;
import static io.moorage.master.usage.UsageFixture.FRAMEWORK;
import static io.moorage.master.usage.UsageFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskUsage;
import io.moorage.api.Value;
import io.moorage.api.VolumeSettings;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.turn.Turn;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.NamedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageLedgerTest {
    private final UsageFixture cluster = new UsageFixture();
    private final UsageLedger ledger = new UsageLedger(cluster.state(), 0);

    @Test
    void shouldChargeAShortTaskExactlyAndLeaveItsUseUnknown() {
        ledger.follow(
                cluster.launch("t", "job", Resources.of(2, 100, 40).with(Resources.GPUS, Value.Scalar.of(1))), 1_000);
        ledger.follow(cluster.finish("t"), 1_250);

        var usage = take(10_000);

        assertThat(usage.allocated()).isEqualTo(new Quantities(0.5, 25, 10, 0.25));
        assertThat(usage.unmeasured()).isTrue();
        assertThat(ledger.take(20_000).workloads()).isEmpty();
    }

    @Test
    void shouldChargeTheRunsOfAScheduleToIt() {
        var cron = new FrameworkInfo("cron", "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(), "", "")
                .with(new FrameworkProfile(true, new TreeMap<>(Map.of(PluginLabels.RUNS_IN, "batch"))));
        cluster.turn(
                new DurableChange.FrameworkSubscribed(new FrameworkId("c"), cron, Optional.of(new PluginId("cron"))));
        var size = Resources.of(1, 100, 0);
        Map.of("nightly-0000000a", "nightly", "nightly-0000000b", "nightly", "run-0000000c", "run-0000000c")
                .forEach((run, job) -> {
                    var command = CommandInfo.shell("true", Map.of("MOORAGE_JOB", job));
                    var task = TaskInfo.process(new TaskId(run), run, AGENT, size, command);
                    ledger.follow(
                            cluster.turn(
                                    new LiveChange.TasksLaunched(FRAMEWORK, Role.DEFAULT, AGENT, List.of(task), size)),
                            0);
                });

        assertThat(ledger.take(1_000).workloads().entrySet())
                .map(row -> "%s:%s %s"
                        .formatted(
                                row.getKey().kind(),
                                row.getKey().workload(),
                                row.getValue().taskSeconds()))
                .containsExactlyInAnyOrder("cron:nightly 2.0", "batch:run-0000000c 1.0");
    }

    @Test
    void shouldChargeAVolumeToItsRoleFromItsCreationUntilItIsDestroyed() {
        var volume = NamedVolume.create(
                "a".repeat(32), new Role("red"), "orders", Instant.EPOCH, 100, VolumeSettings.DEFAULT);
        ledger.follow(
                cluster.turn(new DurableChange.VolumeSet(volume), new LiveChange.VolumeDiskReserved(AGENT, 100)),
                1_000);
        var key = UsageKey.of(volume);
        assertThat(new UsageLedger(cluster.state(), 0)
                        .take(1_000)
                        .workloads()
                        .get(key)
                        .allocated()
                        .disk())
                .as("after a failover")
                .isEqualTo(100);

        var grown = volume.edit().sizeMib(300).build();
        ledger.follow(cluster.turn(new DurableChange.VolumeSet(grown)), 3_000);
        var destroyed = grown.edit().destroyedAt(Optional.of(Instant.EPOCH)).build();
        ledger.follow(
                cluster.turn(new DurableChange.VolumeSet(destroyed), new LiveChange.VolumeDiskReserved(AGENT, 0)),
                4_000);

        var sums = ledger.take(10_000);
        assertThat(key.owner().role()).isEqualTo("red");
        assertThat(sums.workloads().get(key).allocated()).isEqualTo(new Quantities(0, 0, 500, 0));
        assertThat(sums.workloads().get(key).taskSeconds()).isZero();
        assertThat(sums.agents().get(AGENT.value()).usage().allocated().disk()).isEqualTo(300);
        assertThat(ledger.take(20_000).workloads()).isEmpty();
    }

    @Test
    void shouldCountAMeasurementUntilTheNextOneOrTheEndOfTheTask() {
        ledger.follow(cluster.launch("t", "job", Resources.of(2, 100, 0)), 0);
        ledger.measure(AGENT, report(1), 2_000);
        ledger.measure(new AgentId("another"), report(9), 3_000);
        ledger.measure(AGENT, report(0.5), 7_000);
        ledger.follow(cluster.finish("t"), 9_000);

        var usage = take(10_000);

        assertThat(usage.used()).isEqualTo(new Quantities(6, 70, 0, 0));
        assertThat(usage.measured().cpus()).isEqualTo(14);
        assertThat(usage.allocated().cpus()).isEqualTo(18);
        assertThat(usage.peak().cpus()).isEqualTo(1);
    }

    @Test
    void shouldRecordRevocableWorkApartAndCreditOnlyThePartOnReclaimedResources() {
        var service = Resources.of(6, 100, 0);
        ledger.follow(cluster.launch("service", "web", service), 0);
        ledger.follow(cluster.launch("t", "job", Resources.of(3, 100, 0).asRevocable()), 0);
        var estimate = new ReclaimEstimate(service, Resources.of(2, 0, 0), Optional.empty(), List.of(), false);
        ledger.follow(cluster.turn(new LiveChange.ReclaimEstimated(AGENT, estimate)), 1_000);
        ledger.follow(cluster.finish("t"), 4_000);
        ledger.follow(cluster.finish("service"), 6_000);

        var agent = ledger.take(10_000).agents().get(AGENT.value());

        assertThat(agent.usage().regular().cpus()).isEqualTo(36);
        assertThat(agent.usage().revocable()).isEqualTo(new Quantities(12, 400, 0, 0));
        assertThat(agent.reclaimed()).isEqualTo(new Quantities(10, 0, 0, 0));
        assertThat(agent.reclaimedInUse()).isEqualTo(new Quantities(6, 0, 0, 0));
    }

    @Test
    void shouldStopCountingUseWhenReportsStop() {
        ledger.follow(cluster.launch("t", "job", Resources.of(2, 100, 0)), 0);
        ledger.measure(AGENT, report(1), 0);
        take(10_000);

        assertThat(take(20_000).peak().cpus()).isEqualTo(1);
        assertThat(take(30_000).coverage()).isEqualTo(1);
        assertThat(take(40_000).unmeasured()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldEqualTheIntegralOfWhatTheStateHolds(int seed) {
        var random = new Random(seed);
        double expected = 0;
        double byWorkload = 0;
        double byAgent = 0;
        long now = 0;
        for (int step = 1; step <= 1_000; step++) {
            ledger.follow(randomTurn(random, step), now);
            int millis = random.nextInt(900);
            now += millis;
            expected += cluster.state()
                            .agent(AGENT)
                            .map(agent -> agent.used().units(Resources.CPUS))
                            .orElse(0.0)
                    * millis
                    / 1000;
            if (step % 20 == 0) {
                var sums = ledger.take(now);
                byWorkload += sums.workloads().values().stream()
                        .mapToDouble(usage -> usage.allocated().cpus())
                        .sum();
                byAgent += sums.agents().values().stream()
                        .mapToDouble(agent -> agent.usage().allocated().cpus())
                        .sum();
            }
        }
        assertThat(expected).isPositive().isCloseTo(byWorkload, within(1e-6)).isCloseTo(byAgent, within(1e-6));
    }

    @Test
    void shouldSumWhatExceedsTheLimits() {
        var sums = new UsageSums();
        for (int i = 1; i <= 10; i++) {
            var usage = UsageFixture.usage(new Quantities(i, 0, 0, 0), 1, Quantities.NONE, 0);
            sums.add(key("role" + i, "job" + i), usage);
            sums.add("agent" + i, new AgentUsage(usage.allocated(), usage));
        }

        sums.limit(1);

        assertThat(sums.workloads().entrySet())
                .map(row -> row.getKey().owner().role() + " " + row.getKey().workload() + " "
                        + row.getValue().allocated().cpus())
                .containsExactlyInAnyOrder("role10 job10 10.0", "role9 (other) 9.0", "(other roles) (other) 36.0");
        assertThat(sums.agents().values()).map(agent -> agent.capacity().cpus()).containsExactlyInAnyOrder(10.0, 45.0);
    }

    private Turn randomTurn(Random random, int step) {
        var agent = cluster.state().agent(AGENT);
        if (agent.isEmpty()) {
            return cluster.connect(List.of());
        }
        var size = Resources.of(0.1 * random.nextInt(1, 9), 32, 0);
        var earlier = "t" + (step - random.nextInt(8));
        return switch (random.nextInt(16)) {
            case 0 -> cluster.turn(new LiveChange.AgentRemoved(AGENT));
            case 1 ->
                cluster.connect(agent.get().tasks().values().stream()
                        .skip(1)
                        .map(task -> new ToMaster.ReportedTask(
                                FRAMEWORK,
                                task.info(),
                                task.latest(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))
                        .toList());
            case 2 -> cluster.turn(new LiveChange.TaskForgotten(UsageFixture.task(earlier), AGENT));
            case 3, 4 ->
                cluster.turn(new LiveChange.ExecutorAdded(
                        AGENT,
                        new RunningExecutor(
                                FRAMEWORK, Role.DEFAULT, ExecutorInfo.builtIn(new ExecutorId("t" + step), size))));
            case 5, 6 ->
                cluster.turn(
                        new LiveChange.ExecutorRemoved(AGENT, new ExecutorKey(FRAMEWORK, new ExecutorId(earlier))));
            case 7, 8, 9 -> cluster.finish(earlier);
            default -> cluster.launch("t" + step, "job" + step % 3, size);
        };
    }

    private Usage take(long now) {
        return ledger.take(now).workloads().get(key("*", "job"));
    }

    private static ToMaster.UsageReport report(double cpus) {
        return new ToMaster.UsageReport(
                Duration.ofSeconds(5), List.of(new TaskUsage(UsageFixture.task("t"), cpus, 10 << 20)));
    }
}
