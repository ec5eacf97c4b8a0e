package io.moorage.cron.engine;

import io.moorage.api.Offer;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.cron.model.JobName;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.demand.ShapeBuilder;
import io.moorage.workload.spec.HomeRegion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reports the queued runs of each job to the master as one demand. */
final class RunDemand {
    /** More jobs than this that become due in one turn are reported only if free resources do not suffice. */
    private static final int BURST_JOBS = 100;

    private static final Duration BURST_PAUSE = Duration.ofSeconds(1);

    private final CronState state;
    private final HomeRegion home;
    private final Set<JobName> burst = new LinkedHashSet<>();
    private final DemandReporter reporter = new DemandReporter();
    private Instant now = Instant.MIN;
    private Instant reportBurstAt = Instant.MIN;

    RunDemand(CronState state, HomeRegion home) {
        this.state = state;
        this.home = home;
    }

    HomeRegion home() {
        return home;
    }

    void on(Turn turn, SchedulerEvent event) {
        reporter.on(turn, event);
    }

    void started(Turn turn, Run run) {
        reporter.started(turn, run.job().value());
    }

    /** Returns the ready runs of the jobs for which some of the offers are held. */
    Set<Run> heldRuns(List<Offer> offers, Instant at) {
        var runs = new LinkedHashSet<Run>();
        offers.stream()
                .flatMap(offer -> offer.heldFor().stream())
                .distinct()
                .flatMap(name -> queued(new JobName(name)).stream())
                .filter(run -> !run.notBefore().isAfter(at))
                .forEach(runs::add);
        return runs;
    }

    /** Notes that an offer round reached its limit, so that a burst is still being launched at full speed. */
    void roundWasFull(Turn turn) {
        reportBurstAt = turn.now().plus(BURST_PAUSE);
    }

    void settle(Turn turn) {
        now = turn.now();
        var waiting = new ArrayList<JobName>();
        for (var name : state.takeRequeuedJobs()) {
            burst.remove(name);
            if (queued(name).isEmpty()) {
                reporter.remove(name.value());
            } else {
                waiting.add(name);
            }
        }
        if (waiting.size() > BURST_JOBS) {
            reportBurstAt = burst.isEmpty() ? now.plus(BURST_PAUSE) : reportBurstAt;
            burst.addAll(waiting);
            waiting.forEach(name -> reporter.remove(name.value()));
            waiting.clear();
        }
        if (!burst.isEmpty() && !reportBurstAt.isAfter(now)) {
            waiting.addAll(burst);
            burst.clear();
        }
        waiting.forEach(name ->
                reporter.set(turn, name.value(), since -> state.job(name).flatMap(job -> demand(job, since))));
        reporter.settle(turn);
    }

    Optional<Instant> wakeAt() {
        return burst.isEmpty() ? Optional.empty() : Optional.of(reportBurstAt);
    }

    private List<Run> queued(JobName name) {
        return state.runs(name).stream()
                .filter(run -> state.queue().count(run) > 0)
                .toList();
    }

    /** Describes the runs that are ready first. Regular ones hide the revocable ones. */
    private Optional<Demand> demand(Job job, Instant since) {
        var definition = job.definition();
        var queued = queued(job.name());
        var regular = queued.stream()
                .filter(run -> !definition.claim(run.evictions()).revocable())
                .toList();
        var runs = regular.isEmpty() ? queued : regular;
        if (runs.isEmpty()) {
            return Optional.empty();
        }
        var first = Collections.min(runs, Comparator.comparing(Run::notBefore)).notBefore();
        long ready = runs.stream().filter(run -> !run.notBefore().isAfter(now)).count();
        var active = state.instances(job.name());
        return new ShapeBuilder(definition.spec().withRevocable(regular.isEmpty()), reporter.agents())
                .from(home)
                .peers(
                        active.size() + queued.size(),
                        active.stream().map(instance -> new ShapeBuilder.Peer(instance.agentId(), instance.location())))
                .build((int) Math.max(1, ready))
                .map(shape -> Demand.of(
                                job.name().value(), definition.role(), shape, first.isAfter(since) ? first : since)
                        .withPriority(job.policy().highPriority() ? 1 : 0)
                        .withTimeLimit(job.policy().completionMax()));
    }
}
