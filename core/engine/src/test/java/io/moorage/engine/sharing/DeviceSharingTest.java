package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is held or preempted for a task unless it then fits a device. */
class DeviceSharingTest {
    private final Pool pool = new Pool(0, EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(3)));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPreemptOnlyTheSharesOfOneGpu(boolean reportsDemand) {
        pool.addGpus(2);
        var low = preemptible();
        var first = start(low, "first", 0.25, 4);
        var second = start(low, "second", 0.25, 4);
        first.crash(Optional.empty());
        first.crash(Optional.empty());
        second.crash(Optional.empty());
        var high = guaranteed(reportsDemand);

        var whole = high.submit("whole", 1, 1).withGpus(1);
        pool.run(20);

        assertThat(whole.starts()).hasSize(1);
        assertThat(low.stopped()).isIn(2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPreemptNothingIfEveryGpuKeepsATask(boolean reportsDemand) {
        pool.addGpus(2);
        var low = preemptible();
        var services = pool.gpuTeam("services", false);
        for (var gpu : List.of("a", "b")) {
            start(services, "stays-" + gpu, 0.4, 1);
            start(low, "yields-" + gpu, 0.6, 1);
        }

        var whole = guaranteed(reportsDemand).submit("whole", 1, 1).withGpus(1);
        pool.run(20);

        assertThat(low.stopped()).isZero();
        assertThat(whole.starts()).isEmpty();
    }

    @Test
    void shouldHoldNothingIfEveryGpuKeepsAService() {
        pool.addGpus(2);
        var services = pool.gpuTeam("services", false);
        var batch = pool.gpuTeam("batch", true);
        for (var gpu : List.of("a", "b")) {
            start(services, "stays-" + gpu, 0.4, 1);
            batch.submit("ends-" + gpu, 1, 1).withGpus(0.6).limitedTo(15);
            pool.run(1);
        }

        var whole = batch.submit("whole", 1, 1).withGpus(1);
        var invalid = batch.submit("invalid", 1, 1).withGpus(1.5);
        pool.run(30);

        assertThat(whole.remedy()).map(Remedy::kind).contains(Remedy.Kind.BLOCKED);
        assertThat(invalid.remedy()).map(Remedy::kind).contains(Remedy.Kind.TOO_LARGE);
        assertThat(start(batch, "small", 0.6, 2).starts()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEmptyAGpuForAWholeOneBehindAStreamOfShares(boolean timeLimits) {
        pool.addGpus(3);
        var batch = pool.gpuTeam("batch", true);
        for (int i = 0; i < 3; i++) {
            var job = batch.submit("first" + i, 1, 1).withGpus(0.6);
            var unused = timeLimits ? job.limitedTo(10 + 7L * i) : job.running(10 + 7L * i);
        }
        pool.run(1);
        var stream = batch.submit("stream", 1, 10_000).withGpus(0.6).running(25);
        var whole = batch.submit("whole", 1, 1).withGpus(1).running(5);

        pool.run(60);

        assertThat(whole.starts()).hasSize(1);
        assertThat(stream.tasks()).hasSize(3);
    }

    private Team preemptible() {
        pool.priority("low", 0, true);
        return pool.gpuTeam("low", false);
    }

    private Team guaranteed(boolean reportsDemand) {
        pool.priority("high", 100, false);
        var quota = new Quota(
                new TreeMap<>(Map.of(
                        Resources.GPUS, Scalar.of(1), Resources.CPUS, Scalar.of(1), Resources.MEM, Scalar.of(32))),
                new TreeMap<>());
        pool.scene().submit(new Command.SetQuotas(new Ticket(1), Map.of(new Role("high"), quota), true));
        var team = pool.gpuTeam("high", false);
        return reportsDemand ? team : team.withoutDemand();
    }

    private Team.Job start(Team team, String id, double share, int count) {
        var job = team.submit(id, 1, count).withGpus(share);
        pool.run(2);
        return job;
    }
}
