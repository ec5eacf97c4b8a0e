package io.moorage.cron.engine;

import io.moorage.cron.model.Trigger;
import io.moorage.workload.task.Reconciliation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Why a job is as it is, in sentences, from the decisions themselves. */
final class Explanation {
    private Explanation() {}

    static List<String> of(Job job, CronState state, Reconciliation<Instance> reconciliation, Instant now) {
        var sentences = new ArrayList<String>();
        sentences.add(trigger(job));
        for (var instance : state.instances(job.name())) {
            sentences.add("The run scheduled for %s is on agent '%s' (%s) as task '%s'%s."
                    .formatted(
                            instance.run().due(),
                            instance.agentId().value(),
                            instance.host(),
                            instance.taskId().value(),
                            condition(instance, reconciliation)));
        }
        for (var run : state.runs(job.name())) {
            sentences.add(
                    run.notBefore().isAfter(now)
                            ? "The run scheduled for %s will be retried at %s (failed attempts: %d)."
                                    .formatted(run.due(), run.notBefore(), run.attempt())
                            : "The run scheduled for %s is waiting for a matching offer.".formatted(run.due()));
        }
        if (!state.runs(job.name()).isEmpty()) {
            state.ledgers().of(job.definition().demand()).ifPresent(ledger -> sentences.addAll(ledger.sentences()));
        }
        return sentences;
    }

    private static String trigger(Job job) {
        if (job.finished()) {
            return "The schedule has ended; the job will no longer run automatically.";
        }
        if (job.disabled()) {
            return "The job is disabled.";
        }
        return switch (job.definition().trigger()) {
            case Trigger.Scheduled scheduled ->
                job.nextSlot()
                        .map("The next run is scheduled for %s."::formatted)
                        .orElse("No more runs are scheduled.");
            case Trigger.Dependent dependent ->
                "The job runs after its parents %s succeed. Succeeded since the last run: %s."
                        .formatted(dependent.parents(), job.progress().succeeded());
        };
    }

    private static String condition(Instance instance, Reconciliation<Instance> reconciliation) {
        if (!reconciliation.settled(instance)) {
            return "; the agent has not reregistered since this master became leader";
        }
        if (instance.unreachableSince().isPresent()) {
            return "; the agent has been unreachable since "
                    + instance.unreachableSince().get();
        }
        if (instance.stopping().isPresent()) {
            return " and is being killed";
        }
        return instance.running() ? "" : " and has not started yet";
    }
}
