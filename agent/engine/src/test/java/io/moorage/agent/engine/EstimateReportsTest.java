package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EstimateReportsTest {
    private static final Resources REQUESTED = Resources.of(10, 10_000, 100);

    private final EstimateReports reports = new EstimateReports();

    @Test
    void shouldReportDecreasesAtOnceAndOnlyLargeIncreasesAfterTheInterval() {
        assertThat(next(0, 5, 5000)).contains(Resources.of(5, 5000, 0));
        assertThat(next(1, 4, 9000)).contains(Resources.of(4, 5000, 0));
        assertThat(next(2, 3.9, 9000)).isEmpty();
        assertThat(next(10, 3.9, 9000)).contains(Resources.of(3.9, 9000, 0));
        assertThat(next(60, 4, 9100)).isEmpty();
        assertThat(reports.next(ReclaimEstimate.off("it failed"), Instant.ofEpochSecond(60)))
                .isPresent();
    }

    @Test
    void shouldSendFewReportsForANoisyEstimateAndNeverOverstateItByMuch() {
        var random = new Random(1);
        var known = Resources.NONE;
        int sent = 0;
        for (int second = 0; second < 1000; second++) {
            double cpus = 5 + 0.3 * random.nextDouble();
            var report = next(second, cpus, 5000 + 300 * random.nextDouble());
            sent += report.isPresent() ? 1 : 0;
            known = report.orElse(known);
            assertThat(known.units(Resources.CPUS)).isBetween(4.99, cpus + 0.201);
        }
        assertThat(sent).isLessThan(200);
    }

    @Test
    void shouldCorrectTheMasterAfterAShortTaskHasEnded() {
        var reclaimed = Resources.of(5, 0, 0);
        reports.next(
                new ReclaimEstimate(Resources.of(14, 0, 0), reclaimed, Optional.empty(), List.of(), false),
                Instant.EPOCH);

        assertThat(next(10, 5, 0)).contains(reclaimed);
    }

    @Test
    void shouldRejectOtherResourcesAndMoreThanIsRequested() {
        var container = new ContainerSample(new ContainerId("c"), false, REQUESTED, Duration.ZERO, 0, 0, 0, 0, false);
        var sample = new HostSample(
                Duration.ZERO, Duration.ofSeconds(1), REQUESTED, OptionalLong.empty(), List.of(container));

        assertThat(EstimateReports.problem(sample, Resources.of(10, 10_000, 0))).isEmpty();
        assertThat(List.of(
                        Resources.of(10.001, 0, 0),
                        Resources.of(0, 0, 1),
                        Resources.of(1, 0, 0).asRevocable()))
                .allMatch(result -> EstimateReports.problem(sample, result).isPresent());
    }

    @Test
    void shouldReportAfterEachRegistration() {
        var agent = EngineHarness.registered();
        var estimate = ReclaimEstimate.off("it is disabled");
        assertThat(EngineHarness.sent(agent.handle(new AgentInput.Estimated(estimate)), ToMaster.ReclaimReport.class))
                .hasSize(1);

        for (int i = 0; i < 2; i++) {
            agent.handle(new AgentInput.LinkOpened(++agent.link));
            agent.say(EngineHarness.LEADING);
            var outputs = agent.say(new ToAgent.Registered(EngineHarness.AGENT));

            assertThat(EngineHarness.sent(outputs, ToMaster.ReclaimReport.class))
                    .containsExactly(new ToMaster.ReclaimReport(estimate));
            assertThat(agent.handle(new AgentInput.Estimated(estimate))).isEmpty();
        }
    }

    private Optional<Resources> next(int second, double cpus, double mem) {
        var estimate = new ReclaimEstimate(REQUESTED, Resources.of(cpus, mem, 0), Optional.empty(), List.of(), false);
        return reports.next(estimate, Instant.ofEpochSecond(second)).map(ReclaimEstimate::reclaimed);
    }

    @Test
    void shouldRepeatAnUnchangedEstimateRarely() {
        // given
        var repeating = new EstimateReports();
        var off = ReclaimEstimate.off("reclaim is disabled");
        repeating.next(off, Instant.EPOCH);
        var later = Instant.EPOCH.plus(EstimateReports.REPEAT_INTERVAL);

        // then
        assertThat(repeating.next(off, later.minusSeconds(1))).isEmpty();
        assertThat(repeating.next(off, later)).contains(off);
        assertThat(repeating.next(off, later.plusSeconds(1))).isEmpty();
    }

    @Test
    void shouldReportAPauseAtOnceAndAHoldbackOnlyWhenItChanges() {
        var fresh = new EstimateReports();
        var plain = new ReclaimEstimate(REQUESTED, Resources.NONE, Optional.empty(), List.of(), false);
        fresh.next(plain, Instant.EPOCH);

        assertThat(fresh.next(plain.withPaused(true), Instant.EPOCH)).isPresent();
        assertThat(fresh.next(plain, Instant.EPOCH)).isPresent();
        assertThat(fresh.next(withheldUntil(100), Instant.ofEpochSecond(10))).isPresent();
        assertThat(fresh.next(withheldUntil(101), Instant.ofEpochSecond(20))).isEmpty();
        assertThat(fresh.next(withheldUntil(200), Instant.ofEpochSecond(30))).isPresent();
    }

    private static ReclaimEstimate withheldUntil(long second) {
        var withheld = new ReclaimEstimate.Withheld(REQUESTED, "a test", Instant.ofEpochSecond(second));
        return new ReclaimEstimate(REQUESTED, Resources.NONE, Optional.empty(), List.of(withheld), false);
    }
}
