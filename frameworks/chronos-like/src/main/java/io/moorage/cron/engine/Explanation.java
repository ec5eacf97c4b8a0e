package io.moorage.cron.engine;

import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Trigger;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.task.Reconciliation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a job is as it is, in sentences, from the decisions themselves. */
final class Explanation {
    private Explanation() {}

    static List<String> of(
            Job job, CronState state, Reconciliation<Instance> reconciliation, BatchRuns batchRuns, Instant now) {
        var sentences = new ArrayList<String>();
        sentences.add(trigger(job));
        EarlySlots.warning(job, now).ifPresent(sentences::add);
        for (var run : state.batchRuns().of(job.name())) {
            sentences.add("The run scheduled for %s is the batch job '%s'%s. %s"
                    .formatted(
                            run.run().due(),
                            run.host(),
                            run.stopping().isPresent() ? " and is being killed" : "",
                            batchRuns.report(run).message())
                    .strip());
        }
        for (var instance : state.tracker().of(job.name())) {
            sentences.add("The run scheduled for %s is on agent %s as task '%s'%s."
                    .formatted(
                            instance.run().due(),
                            AgentLabel.of(instance.agentId(), instance.host()),
                            instance.taskId().value(),
                            condition(state, instance, reconciliation)));
        }
        var launchable = state.runs(job.name()).stream()
                .filter(run -> state.queue().count(run) > 0)
                .toList();
        for (var run : launchable) {
            sentences.add(
                    run.notBefore().isAfter(now)
                            ? "The run scheduled for %s will be retried at %s (failed attempts: %d)."
                                    .formatted(run.due(), run.notBefore(), run.attempt())
                            : "The run scheduled for %s is waiting for %s.".formatted(run.due(), awaited(job, run)));
            if (job.definition().claim().revocable() && run.evictions() >= Evictions.MAX) {
                sentences.add(Evictions.sentence(run.evictions()));
            }
        }
        if (!launchable.isEmpty()) {
            state.ledgers().of(state.demand(job)).ifPresent(ledger -> sentences.addAll(ledger.sentences()));
        }
        int queued = state.runs(job.name()).size() - launchable.size();
        if (queued > 0) {
            sentences.add("Runs waiting for an earlier run to finish: %d.".formatted(queued));
        }
        for (var backfill : job.progress().backfills()) {
            sentences.add(
                    "The slots from %s to %s have yet to be backfilled.".formatted(backfill.next(), backfill.until()));
        }
        state.webhookError(job.name()).ifPresent(error -> sentences.add("The last webhook call failed: " + error));
        return sentences;
    }

    private static String awaited(Job job, Run run) {
        if (job.definition().claim(run.evictions()).revocable()) {
            return "a matching offer of revocable resources";
        }
        return job.definition().claim().revocable()
                ? "regular resources after %d evictions".formatted(run.evictions())
                : "a matching offer";
    }

    private static String trigger(Job job) {
        if (job.finished()) {
            return "The schedule has ended; the job will no longer run automatically.";
        }
        if (job.disabled()) {
            return "The job is suspended.";
        }
        return switch (job.definition().trigger()) {
            case Trigger.Scheduled scheduled ->
                job.nextSlot()
                        .map("The next run is scheduled for %s."::formatted)
                        .orElse("No more runs are scheduled.");
            case Trigger.Dependent dependent -> {
                var succeeded = names(job.progress().succeeded().stream().map(Progress.ParentSuccess::parent));
                yield "The job runs after these jobs succeed: %s. Succeeded since the last run: %s."
                        .formatted(names(dependent.parents().stream()), succeeded.isEmpty() ? "none" : succeeded);
            }
        };
    }

    private static String names(Stream<JobName> jobs) {
        return jobs.map(JobName::toString).distinct().sorted().collect(Collectors.joining(", "));
    }

    private static String condition(CronState state, Instance instance, Reconciliation<Instance> reconciliation) {
        if (!reconciliation.settled(instance)) {
            return "; the agent has not reregistered since this master became leader";
        }
        if (instance.unreachableSince().isPresent()) {
            return "; the agent has been unreachable since %s. %s. If the host is down for good, run 'moor mark-gone %s'"
                    .formatted(
                            instance.unreachableSince().get(),
                            Deadlines.of(state, instance)
                                    .map(at -> "The attempt counts as lost at " + at)
                                    .orElse("The attempt waits for it, because 'lostAfter' is 'never'"),
                            AgentLabel.suffix(instance.agentId()));
        }
        if (instance.stopping().isPresent()) {
            return " and is being killed";
        }
        return instance.running() ? "" : " and has not started yet";
    }
}
