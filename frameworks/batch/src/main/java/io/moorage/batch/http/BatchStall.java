package io.moorage.batch.http;

import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.LiveTask;
import io.moorage.batch.engine.Outcome;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.offer.AgentOffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why a job or workflow gets nowhere, for notifications. */
record BatchStall(BatchEngine engine, List<Job> jobs) {
    private static final int FAILED_ATTEMPTS_MIN = 3;

    Optional<Observation> find() {
        if (jobs.getFirst().removing()) {
            return Optional.empty();
        }
        long succeeded = jobs.stream()
                .mapToLong(job -> job.count(Outcome.Kind.SUCCEEDED))
                .sum();
        return unreachable()
                .map(cause -> Observation.stalled(cause, 0))
                .or(() -> jobs.stream()
                        .filter(job -> !job.over())
                        .flatMap(job -> stall(job).stream())
                        .findFirst()
                        .map(cause -> Observation.stalled(cause, succeeded)));
    }

    private Optional<String> unreachable() {
        return jobs.stream()
                .flatMap(engine::outOfReach)
                .filter(LiveTask::unreachable)
                .findFirst()
                .map(task -> "%s is unreachable.".formatted(agentOf(task)));
    }

    private Optional<String> stall(Job job) {
        var lastFailure = job.failures().stream().findFirst();
        if (job.pause().isPresent()) {
            return Optional.of("Its tasks cannot be launched. "
                    + lastFailure.map(Job.Failure::sentence).orElse(""));
        }
        // A failover forgets the failures, but not the attempts of the tasks.
        var retried = Stream.concat(
                        job.failures().stream()
                                .map(failure -> job.definition().work().range().ordinalFrom(failure.index())),
                        job.live().stream().map(LiveTask::ordinal))
                .filter(ordinal -> ordinal >= 0
                        && ordinal < job.tasks()
                        && job.kind(ordinal) == Outcome.Kind.NONE
                        && job.tries(ordinal) >= FAILED_ATTEMPTS_MIN)
                .findFirst();
        if (retried.isPresent()) {
            return Optional.of("Task %d has failed %d times and is being retried. %s"
                    .formatted(
                            job.definition().work().range().index(retried.get()),
                            job.tries(retried.get()),
                            lastFailure.map(Job.Failure::sentence).orElse("")));
        }
        return job.live().stream()
                .findFirst()
                .filter(any -> job.live().stream().noneMatch(LiveTask::started))
                .map(task -> "%s has not started it.".formatted(agentOf(task)))
                .or(() -> unplacedStep(job));
    }

    /** A workflow's row shows only its first idle step, and none while another step runs. */
    private Optional<String> unplacedStep(Job job) {
        if (job.definition().step().isEmpty()
                || !job.live().isEmpty()
                || !engine.state().awaited(job).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(engine.waitingWork(job))
                .filter(work -> work.waiting() > 0)
                .map(work -> "Step '%s' cannot be placed. %s"
                        .formatted(job.step().name(), String.join(" ", work.sentences())));
    }

    private static String agentOf(LiveTask task) {
        return "Agent %s, which has task '%s',"
                .formatted(
                        AgentLabel.of(task.agentId(), task.location().getOrDefault(AgentOffer.HOSTNAME, "")),
                        task.taskId().value());
    }
}
