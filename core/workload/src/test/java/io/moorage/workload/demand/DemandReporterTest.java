package io.moorage.workload.demand;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.ReportDemand;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Deliveries;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.Agents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemandReporterTest {
    private final DemandReporter reporter = new DemandReporter();
    private Turn turn = Deliveries.turn();
    private int reads;

    @Test
    void shouldReportAfterEverySubscriptionEvenIfNothingWaits() {
        assertThat(settle()).isEmpty();
        assertThat(subscribe()).containsExactly(new ReportDemand(List.of(), List.of(), true));

        set("a", 1);
        var first = settle().getFirst();

        assertThat(first.complete()).isFalse();
        assertThat(subscribe()).containsExactly(new ReportDemand(first.changed(), List.of(), true));
    }

    @Test
    void shouldReadAndSendOnlyWhatChanged() {
        List.of("a", "b", "c", "d").forEach(id -> set(id, 1));
        subscribe();
        reads = 0;

        set("a", 1);
        set("b", 2);
        reporter.remove("c");
        set("placed at once", 1);
        reporter.remove("placed at once");
        var report = settle().getFirst();

        assertThat(report.changed()).extracting(Demand::id).containsExactly("b");
        assertThat(report.ended()).containsExactly("c");
        assertThat(settle()).isEmpty();
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void shouldKeepThePlaceInLineUntilATaskStartsOrTheClockIsSetBack() {
        set("a", 3);
        subscribe();

        advance(Duration.ofMinutes(1));
        set("a", 4);
        assertThat(settle().getFirst().changed().getFirst().since()).isEqualTo(Deliveries.NOW);

        reporter.started(turn, "a");
        assertThat(settle().getFirst().changed().getFirst().since()).isEqualTo(turn.now());

        advance(Duration.ofDays(-1));
        assertThat(settle().getFirst().changed().getFirst().since()).isEqualTo(turn.now());
    }

    @Test
    void shouldSplitLargeReportsAndReportTheRestAsRoomFreesUp() {
        for (int i = 0; i < Demand.PER_FRAMEWORK_MAX + 2; i++) {
            set("w" + i, 1);
        }

        var reports = subscribe();

        assertThat(reports)
                .hasSizeGreaterThan(1)
                .filteredOn(ReportDemand::complete)
                .containsExactly(reports.getFirst());
        assertThat(reports).flatMap(ReportDemand::changed).hasSize(Demand.PER_FRAMEWORK_MAX);
        reporter.remove("w7");
        var report = settle().getFirst();
        assertThat(report.ended()).containsExactly("w7");
        assertThat(report.changed()).extracting(Demand::id).containsExactly("w" + Demand.PER_FRAMEWORK_MAX);
    }

    @Test
    void shouldReportAgainWhenTheAgentsThatADemandListsChange() {
        reporter.set(turn, "listing", since -> {
            var all = reporter.agents().matching(agent -> true);
            var choice = new AgentChoice(AgentChoice.ANY.constraints(), all, List.of(), 1, List.of());
            return Optional.of(Demand.of("listing", Role.DEFAULT, new Shape(Resources.of(1, 0, 0), 1, choice), since))
                    .filter(demand -> !all.isEmpty());
        });
        set("other", 1);
        subscribe();
        reads = 0;

        reporter.on(turn, new SchedulerEvent.Offers(List.of(Agents.offer("o", "a", 1))));
        assertThat(settle().getFirst().changed()).extracting(Demand::id).containsExactly("listing");
        reporter.on(turn, new SchedulerEvent.Failure(new AgentId("a")));
        assertThat(settle().getFirst().ended()).containsExactly("listing");
        assertThat(reads).isZero();
    }

    private void set(String id, int count) {
        reporter.set(turn, id, since -> {
            reads++;
            return Optional.of(Demand.of(id, Role.DEFAULT, Shape.of(Resources.of(1, 0, 0), count), since));
        });
    }

    private List<ReportDemand> subscribe() {
        reporter.on(turn, new SchedulerEvent.Subscribed(new FrameworkId("f")));
        return settle();
    }

    /** Ends the turn, and runs a further one whenever the reporter sets its timer. */
    private List<ReportDemand> settle() {
        var reports = new ArrayList<ReportDemand>();
        for (boolean again = true; again; advance(Duration.ZERO)) {
            reporter.settle(turn);
            var calls = turn.toBatch().calls();
            calls.stream().filter(ReportDemand.class::isInstance).forEach(call -> reports.add((ReportDemand) call));
            again = calls.contains(new SchedulerCall.SetTimer(DemandReporter.TIMER, turn.now()));
        }
        return reports;
    }

    private void advance(Duration duration) {
        turn = Deliveries.turn(turn.now().plus(duration));
    }
}
