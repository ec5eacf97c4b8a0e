package io.moorage.batch.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.LiveTask;
import io.moorage.batch.engine.Outcome;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.launch.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Jobs as they are shown: how far each is, how long it may take, why it waits. */
final class JobJson {
    private static final double ROUNDING = 100;
    private static final Duration ESTIMATE_MAX = Duration.ofDays(3650);

    private JobJson() {}

    static ObjectNode summary(Job job, Instant now) {
        var json = JsonText.object();
        json.put("id", job.id());
        json.put("state", state(job));
        json.put("tasks", job.tasks());
        json.put("waiting", job.pending());
        json.put("live", job.active());
        json.put("succeeded", job.count(Outcome.Kind.SUCCEEDED));
        json.put("failed", job.failed());
        job.definition()
                .step()
                .ifPresent(step -> json.put("skipped", job.skipped())
                        .put("workflow", step.workflow())
                        .setAll(step.toJson()));
        if (job.definition().claim().revocable()) {
            json.put("revocable", true).put("evictions", job.evictions());
        }
        if (job.preemptions().total() > 0) {
            json.put("preemptions", job.preemptions().total());
        }
        var outcomes = json.putObject("outcomes");
        for (var kind : Outcome.Kind.values()) {
            if (kind.failed() && job.count(kind) > 0) {
                outcomes.put(name(kind), job.count(kind));
            }
        }
        json.put("createdAt", job.createdAt().toString());
        job.startedAt().ifPresent(at -> json.put("startedAt", at.toString()));
        job.endedAt().ifPresent(at -> json.put("endedAt", at.toString()));
        addEstimate(json, job, now);
        return json;
    }

    private static void addEstimate(ObjectNode json, Job job, Instant now) {
        if (job.over() || job.removing()) {
            return;
        }
        double rate = job.throughput().perSecond(now);
        json.put("tasksPerSecond", Math.round(rate * ROUNDING) / ROUNDING);
        var left = job.throughput().estimate(job.pending() + job.active(), now);
        if (left.compareTo(ESTIMATE_MAX) < 0) {
            json.put("secondsLeft", left.toMillis() / 1000.0);
        }
    }

    static String state(Job job) {
        if (job.removing()) {
            return "removing";
        }
        if (job.over() && job.failed() == 0 && job.skipped() > 0) {
            return "skipped";
        }
        if (job.over()) {
            return job.failed() == 0 ? "succeeded" : "failed";
        }
        return job.live().isEmpty() && job.waiting() == job.tasks() ? "waiting" : "running";
    }

    static String name(Outcome.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** Appends why a job waits and how it failed. In a workflow's report, the prefix names the step. */
    static void addExplanation(ObjectNode json, String prefix, Job job, BatchEngine engine, Instant now) {
        var sentences = json.withArrayProperty("why");
        sentences(job, engine, now).forEach(sentence -> sentences.add(prefix + sentence));
        var failures = json.withArrayProperty("lastFailures");
        job.failures()
                .forEach(failure -> failures.addObject()
                        .put("index", failure.index())
                        .put("taskId", failure.taskId().value())
                        .put("agentId", failure.agentId().value())
                        .put("at", failure.at().toString())
                        .put("sentence", prefix + failure.sentence()));
    }

    static String stopped(Job job) {
        var cause = job.definition().options().leaseSeconds().isPresent()
                ? "The job was stopped because its client exited or disconnected."
                : "The job was stopped.";
        var index = job.tasks() == 1
                ? String.valueOf(job.definition().work().range().first())
                : "TASK_NUMBER";
        return job.mayHaveOutputs()
                ? "%s It is kept for at least a day. Get its outputs with 'moor batch outputs %s %s > outputs.tar'."
                        .formatted(cause, job.id(), index)
                : cause;
    }

    static List<String> sentences(Job job, BatchEngine engine, Instant now) {
        var sentences = new ArrayList<String>();
        if (engine.state().isPaused(job.submissionId())) {
            sentences.add("Paused. " + BatchActions.PAUSED);
        }
        if (job.stopped()) {
            sentences.add(stopped(job));
        }
        long unsettled =
                job.live().stream().filter(task -> !engine.settled(task)).count();
        if (unsettled > 0) {
            sentences.add((unsettled == 1
                            ? "Keeping %d task on an agent that has not reregistered since this master became leader."
                            : "Keeping %d tasks on agents that have not reregistered since this master became leader.")
                    .formatted(unsettled));
        }
        long unreachable = job.live().stream().filter(LiveTask::unreachable).count();
        if (unreachable > 0) {
            sentences.add((unreachable == 1
                            ? "Waiting for %d task on an unreachable agent."
                            : "Waiting for %d tasks on unreachable agents.")
                    .formatted(unreachable));
            sentences.add("If an agent will not return, run 'moor mark-gone AGENT'. 'lostAfter' limits this wait.");
        }
        if (job.brokenGang()) {
            sentences.add("The gang has lost a member. Waiting for the others to terminate.");
            return sentences;
        }
        if (job.waiting() == 0 || job.removing()) {
            return sentences;
        }
        var steps = engine.state()
                .workflowOf(job)
                .map(workflow -> workflow.awaited(job))
                .orElse(List.of());
        if (!steps.isEmpty()) {
            sentences.add("Waiting for '%s' to finish.".formatted(String.join("', '", steps)));
            return sentences;
        }
        var awaited = engine.state().awaited(job);
        if (!awaited.isEmpty()) {
            awaited.forEach(id -> sentences.add(awaits(id, engine)));
            return sentences;
        }
        if (job.freeSlots() <= 0) {
            sentences.add("%s waiting because the job has reached its concurrency limit (%d active)."
                    .formatted(tasksAre(job.waiting()), job.usedSlots()));
        } else if (pausedUntil(job, now).isPresent()) {
            sentences.add("%s delayed for another %.1f s after recent launch failures."
                    .formatted(
                            tasksAre(job.waiting()),
                            Duration.between(now, pausedUntil(job, now).get()).toMillis() / 1000.0));
        } else {
            if (job.waiting(true) > 0) {
                sentences.add("%s waiting for an offer with enough revocable resources."
                        .formatted(tasksAre(job.waiting(true))));
            }
            if (job.waiting(false) > 0) {
                sentences.add(
                        job.definition().claim().revocable()
                                ? "%s waiting for regular resources.".formatted(tasksAre(job.waiting(false)))
                                : "%s waiting for an offer with enough resources.".formatted(tasksAre(job.waiting())));
            }
            sentences.addAll(engine.refusals(job));
        }
        return sentences;
    }

    private static String awaits(String id, BatchEngine engine) {
        return engine.state()
                .job(id)
                .filter(before -> before.over() && !before.succeeded())
                .map(before -> "Waiting for job '%s' to succeed, but %d of its tasks failed. Retry the failed tasks."
                        .formatted(id, before.failed()))
                .orElseGet(() -> "Waiting for job '%s' to succeed.".formatted(id));
    }

    private static Optional<Instant> pausedUntil(Job job, Instant now) {
        return job.pause().filter(pause -> !pause.due(now)).map(Backoff::notBefore);
    }

    private static String tasksAre(long count) {
        return count == 1 ? "1 task is" : count + " tasks are";
    }
}
