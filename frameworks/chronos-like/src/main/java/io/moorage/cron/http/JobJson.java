package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cron.engine.Backfill;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.HistoryEntry;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobWriter;
import io.moorage.framework.model.ExitStatusJson;
import io.moorage.framework.model.Syntax;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.JsonText;
import java.util.List;

/** A job with exactly Chronos' fields, or with what we know beyond them in a field of its own. */
final class JobJson {
    /** Asks for what Chronos did not say. */
    static final String EXPLAIN = "moorage.explain";

    static final int SLOTS_SHOWN = 5;

    private JobJson() {}

    static ObjectNode write(Job job) {
        return JobWriter.write(
                job.definition(), job.progress().counters(), job.progress().decidedUntil());
    }

    static ObjectNode write(Backfill backfill) {
        return JsonText.object()
                .put("from", Timestamps.print(backfill.next()))
                .put("to", Timestamps.print(backfill.until()));
    }

    static ObjectNode explained(Job job, CronEngine engine, Turn turn) {
        var now = turn.now();
        var json = write(job);
        var ours = json.putObject(EXPLAIN);
        engine.frameworkId().ifPresent(id -> ours.put("frameworkId", id.value()));
        var sentences = ours.putArray("sentences");
        engine.explain(job, now).forEach(sentences::add);
        engine.state().blockedWebhook(turn.caller(), job.definition()).ifPresent(sentences::add);
        ours.put("finished", job.finished());
        if (Syntax.of(job.definition().spec()) == Syntax.FORMAT) {
            ours.put(FieldTable.MARKER, FieldTable.VERSION);
        }
        if (job.definition().claim().revocable()) {
            ours.put("revocable", true).put("evictions", engine.state().evictions(job.name()));
        }
        writeNextSlots(ours, job);
        var backfills = ours.putArray("backfills");
        job.progress().backfills().forEach(backfill -> backfills.add(write(backfill)));
        var running = ours.putArray("running");
        engine.state().instances(job.name()).forEach(instance -> {
            var task = running.addObject()
                    .put("taskId", instance.taskId().value())
                    .put("due", Timestamps.print(instance.run().due()))
                    .put("attempt", instance.run().attempt())
                    .put("agentId", instance.agentId().value())
                    .put("stagedAt", Timestamps.print(instance.stagedAt()))
                    .put("host", instance.host());
            instance.batchJob().ifPresent(id -> nameBatchJob(task, id));
            // The run keeps its own task ID, by which it is killed.
            engine.batchReport(instance)
                    .task()
                    .ifPresent(
                            only -> task.put("agentId", only.agentId().value()).put("host", only.host()));
            if (instance.revocable() || instance.run().evictions() > 0) {
                task.put("revocable", instance.revocable())
                        .put("evictions", instance.run().evictions());
            }
        });
        var history = ours.putArray("history");
        engine.state().history(job.name()).entries().forEach(entry -> write(history.addObject(), entry));
        return json;
    }

    /** A run that is a batch job has no agent of its own. */
    private static void nameBatchJob(ObjectNode run, String id) {
        run.put("batchJob", id).remove(List.of("agentId", "host"));
    }

    static void writeNextSlots(ObjectNode json, Job job) {
        var slots = json.putArray("nextSlots");
        job.nextSlots(SLOTS_SHOWN).forEach(slot -> slots.add(Timestamps.print(slot)));
    }

    static void write(ObjectNode json, HistoryEntry entry) {
        switch (entry) {
            case Ended ended -> {
                json.put("outcome", ended.outcome().name());
                json.put("taskId", ended.taskId().value());
                json.put("due", Timestamps.print(ended.due()));
                json.put("attempt", ended.attempt());
                json.put("agentId", ended.agentId().value());
                json.put("host", ended.host());
                ended.batchJob().ifPresent(id -> nameBatchJob(json, id));
                ended.batchTask().ifPresent(task -> task.write(json));
                ended.startedAt().ifPresent(at -> json.put("startedAt", Timestamps.print(at)));
                json.put("endedAt", Timestamps.print(ended.endedAt()));
                ended.exit().ifPresent(exit -> ExitStatusJson.NESTED.write(json.putObject("exit"), exit));
                json.put("message", ended.message());
                if (ended.evictions() > 0) {
                    json.put("evictions", ended.evictions());
                }
            }
            case Missed missed -> {
                json.put("missed", missed.reason().name());
                json.put("first", Timestamps.print(missed.first()));
                json.put("last", Timestamps.print(missed.last()));
                json.put("count", missed.count());
                json.put("message", missed.reason().sentence());
            }
        }
    }
}
