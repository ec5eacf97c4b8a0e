package io.moorage.cron.engine;

import io.moorage.api.TaskInfo;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobDefinition.Demand;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.AttributeDecider;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.RuntimeDecider;
import io.moorage.workload.offer.ScalarDecider;
import io.moorage.workload.offer.StayingDecider;
import java.util.List;
import java.util.Optional;

/** Launches runs on the offers of one event. */
final class RunPlacement implements Placement<Run, Demand, JobDefinition> {
    static final OfferMatcher<JobDefinition> MATCHER = new OfferMatcher<>(List.of(
            new RuntimeDecider<>(job -> job.command().container().isPresent()),
            new StayingDecider<>(),
            new AttributeDecider<>(JobDefinition::constraints),
            new ScalarDecider<>(JobDefinition::sizes, JobDefinition::claim)));

    private final CronState state;
    private final Turn turn;
    /** Each run is asked about several times in a row. */
    private Optional<Run> asked = Optional.empty();

    private Optional<JobDefinition> definition = Optional.empty();

    RunPlacement(CronState state, Turn turn) {
        this.state = state;
        this.turn = turn;
    }

    @Override
    public Demand kind(Run run) {
        return work(run).demand();
    }

    @Override
    public JobDefinition work(Run run) {
        if (asked.isEmpty() || asked.get() != run) {
            asked = Optional.of(run);
            definition = state.job(run.job()).map(Job::definition);
        }
        return definition.orElseThrow();
    }

    @Override
    public RoleClaim claim(JobDefinition job) {
        return job.claim();
    }

    @Override
    public TaskInfo launch(Run run, AgentOffer offer) {
        state.remove(run);
        state.put(new Instance(
                run.taskId(),
                run,
                offer.agentId(),
                offer.host(),
                turn.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
        return TaskBuilder.build(work(run), run, offer);
    }
}
