package io.moorage.batch.engine;

import io.moorage.api.Offer;
import io.moorage.api.TaskInfo;
import io.moorage.batch.model.JobLimits;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskCandidate;
import io.moorage.workload.spec.TaskCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Launches tasks on the offers of one event. */
final class TaskPlacement implements Placement<Job, String, TaskCandidate> {
    private static final OfferMatcher<TaskCandidate> MATCHER =
            new OfferMatcher<>(TaskCandidate.<TaskCandidate>deciders("attributes", Function.identity()));

    private final BatchState state;
    private final Turn turn;
    private final OfferRound<Job, String, TaskCandidate> round;
    private final Map<String, TaskCandidate> candidates = new HashMap<>();

    TaskPlacement(BatchState state, OfferLedgers<String> ledgers, Turn turn, List<Offer> offers) {
        this.state = state;
        this.turn = turn;
        round = new OfferRound<>(MATCHER, ledgers, this, turn, offers);
    }

    void run(List<Launchable<Job>> wanted) {
        round.run(wanted);
    }

    @Override
    public String kind(Job job) {
        return job.id();
    }

    @Override
    public TaskCandidate work(Job job) {
        return candidates.computeIfAbsent(
                job.id(),
                id -> new TaskCandidate(
                        job.definition().spec(),
                        Math.min(job.tasks(), job.definition().concurrency()),
                        round.offers(),
                        job.live().stream().map(LiveTask::location)));
    }

    @Override
    public RoleClaim claim(TaskCandidate candidate) {
        return candidate.spec().claim();
    }

    @Override
    public TaskInfo launch(Job job, AgentOffer offer) {
        int ordinal = job.nextWaiting();
        int launch = state.nextLaunch(job, ordinal);
        var taskId = job.taskId(ordinal, launch);
        var location = work(job).place(offer);
        state.launched(
                job,
                new LiveTask(
                        taskId,
                        job.id(),
                        ordinal,
                        launch,
                        offer.agentId(),
                        location,
                        turn.now(),
                        false,
                        LiveTask.Condition.STAGING));
        var work = job.definition().work();
        var variables = Map.of(
                "MOORAGE_JOB",
                job.id(),
                "MOORAGE_INDEX",
                Integer.toString(work.range().index(ordinal)),
                "MOORAGE_COUNT",
                Integer.toString(job.tasks()),
                "MOORAGE_TRY",
                Integer.toString(job.tries(ordinal) + 1),
                "MOORAGE_TASK_ID",
                taskId.value());
        return new TaskBuilder(job.definition().spec(), variables)
                .command(TaskCommand.ofShell(work.command(ordinal)))
                .build(taskId, job.id(), offer.agentId());
    }

    @Override
    public boolean hasRoom() {
        return state.liveCount() < JobLimits.LIVE_MAX;
    }
}
