package io.moorage.agent.daemon.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.JournalRecord;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.Holdback;
import io.moorage.api.reclaim.HostSample;
import io.moorage.link.ReclaimEstimate;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReclaimLoopTest {
    private static final Resources CAPACITY = Resources.of(4, 1000, 0);
    private static final Resources SMALL = Resources.of(1, 100, 0);

    private final FakeHost host = new FakeHost();
    private final List<AgentInput> inputs = new ArrayList<>();
    private AgentImage image = AgentImage.EMPTY.apply(new JournalRecord.ResourcesStated(1, CAPACITY));
    private ReclaimLoop loop;

    @TempDir
    private Path data;

    private static final class FakeHost implements ReclaimHost {
        final List<HostSample> samples = new ArrayList<>();
        Optional<String> offReason = Optional.empty();
        LongFunction<Optional<Reading>> readings = pid -> reading(0, 0);
        Optional<List<Eviction>> evictions = Optional.of(List.of());
        List<Holdback> holdbacks = List.of();

        @Override
        public Optional<String> offReason() {
            return offReason;
        }

        @Override
        public LongFunction<Optional<Reading>> readings() {
            return readings;
        }

        @Override
        public OptionalLong memAvailableBytes() {
            return OptionalLong.empty();
        }

        @Override
        public Optional<Resources> estimate(HostSample sample) {
            samples.add(sample);
            return Optional.of(sample.requested());
        }

        @Override
        public Optional<List<Eviction>> evictions(HostSample sample, Resources reclaimed) {
            return evictions;
        }

        @Override
        public List<Holdback> holdbacks() {
            return holdbacks;
        }

        List<ContainerSample> newest() {
            return samples.getLast().containers();
        }
    }

    @BeforeEach
    void create() {
        loop = new ReclaimLoop(Optional.of(host), () -> image, inputs::add, data);
    }

    @Test
    void shouldDeriveRatesAndClampThoseOfCountersThatFallOrRace() {
        run(1, SMALL);
        host.readings = pid -> reading(5, 1);
        step(10);
        assertThat(host.newest()).containsExactly(sample(10, 0.5, 0.1));

        host.readings = pid -> reading(9, 7);
        step(12);
        assertThat(host.newest()).containsExactly(sample(12, 2, 1));

        host.readings = pid -> reading(1, 1);
        step(13);
        assertThat(host.newest()).containsExactly(sample(13, 0, 0));
    }

    @Test
    void shouldReadContainersInTurnsAndReportUnmeasuredOnesAsStarting() {
        var read = new ArrayList<Long>();
        host.readings = pid -> {
            read.add(pid);
            return pid == 1 ? Optional.empty() : reading(0, 0);
        };
        for (int pid = 1; pid <= 2 * HostSampler.READINGS_MAX; pid++) {
            run(pid, SMALL);
        }

        step(10);
        assertThat(read).hasSize(HostSampler.READINGS_MAX);
        step(11);

        assertThat(read).hasSize(2 * HostSampler.READINGS_MAX).doesNotHaveDuplicates();
        assertThat(host.newest())
                .filteredOn(container -> container.age().isZero())
                .extracting(ContainerSample::containerId)
                .containsExactly(new ContainerId("1"));
    }

    @Test
    void shouldSampleFasterOnlyWhileMemoryIsScarceAndRevocableTasksRun() {
        run(1, CAPACITY);
        assertThat(step(1)).isEqualTo(ReclaimLoop.INTERVAL);
        run(2, SMALL.asRevocable());
        assertThat(step(2)).isEqualTo(ReclaimLoop.SCARCE_INTERVAL);
        image = image.apply(new JournalRecord.ResourcesStated(2, CAPACITY.plus(CAPACITY)));
        assertThat(step(3)).isEqualTo(ReclaimLoop.INTERVAL);
    }

    @Test
    void shouldPassOnTheEstimateAndOneEvictionPerContainer() {
        run(1, SMALL);
        run(2, SMALL.asRevocable());
        var id = new ContainerId("2");
        host.evictions = Optional.of(
                List.of(new Eviction(id, "a", false), new Eviction(id, "b\uD800", true), new Eviction(id, "c", false)));

        step(1);

        assertThat(inputs)
                .containsExactly(
                        new AgentInput.Estimated(
                                new ReclaimEstimate(SMALL, SMALL, Optional.empty(), List.of(), false).withPaused(true)),
                        new AgentInput.Evict(new Eviction(id, "b?", true)));
    }

    @Test
    void shouldChangeNothingDuringAReloadAndReportAFaultOnce() {
        host.evictions = Optional.empty();
        step(1);
        assertThat(inputs).isEmpty();

        host.offReason = Optional.of("it failed");
        step(2);
        step(3);
        assertThat(inputs).containsExactly(new AgentInput.Estimated(ReclaimEstimate.off("it failed")));
        assertThat(ReclaimStatusFile.offReason(data)).contains("it failed");

        host.offReason = Optional.empty();
        host.evictions = Optional.of(List.of());
        step(4);
        assertThat(inputs).hasSize(2);
        assertThat(ReclaimStatusFile.offReason(data)).isEmpty();
    }

    @Test
    void shouldBeOffIfMeasuringFailsOrRevocableResourcesAreConfigured() {
        run(1, SMALL);
        host.readings = pid -> {
            throw new IllegalStateException("unreadable");
        };
        step(1);
        assertThat(ReclaimStatusFile.offReason(data).orElseThrow()).contains("cannot measure", "unreadable");

        image = image.apply(new JournalRecord.ResourcesStated(2, CAPACITY.plus(SMALL.asRevocable())));
        step(2);
        assertThat(ReclaimStatusFile.offReason(data).orElseThrow()).contains("configured with");
    }

    @Test
    void shouldPauseLendingBeforeAKillByTheKernelIsReported() {
        run(1, SMALL);
        step(1);

        loop.evictedByKernel();
        assertThat(estimate().paused()).isTrue();
        step(2);
        step(16);
        assertThat(estimate().paused()).isTrue();

        step(17);
        assertThat(estimate().paused()).isFalse();
    }

    @Test
    void shouldReportTheFirstHoldbacksWithTheirEnd() {
        run(1, SMALL);
        host.holdbacks = Collections.nCopies(5, new Holdback(SMALL, "a test", Duration.ofMillis(2500)));

        step(10);

        assertThat(estimate().withheld())
                .hasSize(4)
                .containsOnly(new ReclaimEstimate.Withheld(SMALL, "a test", Instant.ofEpochSecond(13)));
    }

    private ReclaimEstimate estimate() {
        return ((AgentInput.Estimated) inputs.getLast()).estimate();
    }

    private Duration step(int second) {
        return loop.step(Duration.ofSeconds(second), Instant.ofEpochSecond(second));
    }

    private void run(long pid, Resources resources) {
        var framework = new FrameworkId("f");
        var task = TaskInfo.builder(new TaskId("t" + pid), new AgentId("a"))
                .resources(resources)
                .command(CommandInfo.shell("run", Map.of()))
                .build();
        var config = new ContainerConfig(
                new ContainerId(Long.toString(pid)), framework, task, "/sandbox", new TreeMap<>(), "0".repeat(32));
        image = image.apply(new JournalRecord.LaunchAccepted(config))
                .apply(new JournalRecord.ContainerStarted(
                        framework, task.taskId(), pid, "", Optional.of(Instant.EPOCH)));
    }

    private static Optional<ReclaimHost.Reading> reading(int cpuSeconds, int waitSeconds) {
        var wait = Duration.ofSeconds(waitSeconds);
        return Optional.of(new ReclaimHost.Reading(Duration.ofSeconds(cpuSeconds), 7, wait, wait));
    }

    private static ContainerSample sample(int ageSeconds, double cpus, double waitRatio) {
        return new ContainerSample(
                new ContainerId("1"),
                false,
                SMALL,
                Duration.ofSeconds(ageSeconds),
                cpus,
                7,
                waitRatio,
                waitRatio,
                false);
    }
}
