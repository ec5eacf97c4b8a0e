package io.moorage.batch.engine;

import io.moorage.api.demand.Demand;
import io.moorage.workload.demand.SeenAgents;
import io.moorage.workload.demand.ShapeBuilder;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.spec.HomeRegion;
import java.time.Instant;
import java.util.Optional;

/** The description of a job's waiting tasks for the master. */
final class JobDemand {
    private JobDemand() {}

    /** Describes the regular tasks that may launch, or else the revocable ones. */
    static Optional<Demand> ofArray(Job job, SeenAgents agents, HomeRegion home, Instant since) {
        var tasks = new TaskClass(job, job.waiting(false) == 0);
        var definition = job.definition();
        return new ShapeBuilder(tasks.spec(), agents)
                .from(home)
                .peers(
                        Math.min(job.tasks(), definition.concurrency()),
                        job.live().stream().map(task -> new ShapeBuilder.Peer(task.agentId(), task.location())))
                .build(tasks.launchable())
                .map(shape -> withDetails(job, Demand.of(job.id(), definition.role(), shape, since)));
    }

    /** Adds the job's priority, time limit and pause. */
    static Demand withDetails(Job job, Demand demand) {
        var definition = job.definition();
        // A job that has waited since its submission keeps its place in line after a failover.
        boolean waitedEverSince = job.count(Outcome.Kind.NONE) == job.tasks()
                && job.startedAt().isEmpty()
                && job.launches(0) == 0
                && definition.after().isEmpty()
                && definition.step().isEmpty()
                && job.createdAt().isBefore(demand.since());
        var since = waitedEverSince ? job.createdAt() : demand.since();
        return demand.withPriority(definition.priority())
                .withTimeLimit(definition.taskTimeLimit())
                .withSince(job.pause()
                        .map(Backoff::notBefore)
                        .filter(since::isBefore)
                        .orElse(since));
    }
}
