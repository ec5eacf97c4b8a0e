package io.moorage.cron.engine;

import static io.moorage.workload.state.StoredJson.begin;
import static io.moorage.workload.state.StoredJson.optionalTime;
import static io.moorage.workload.state.StoredJson.text;
import static io.moorage.workload.state.StoredJson.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.HistoryEntry.Outcome;
import io.moorage.cron.engine.HistoryEntry.Reason;
import io.moorage.cron.engine.Waves.Wave;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobFormatReader;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.StoredForm;
import io.moorage.framework.model.ExitStatusJson;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.spec.ImageSettingsFields;
import io.moorage.workload.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes and reads the stored records: JSON, each with its version in {@code v}. What cannot be read is thrown as it is. */
final class StateCodec {
    /** The newest that is read. */
    static final int VERSION_MAX = 3;

    private static final int VERSION = 1;
    /** An entry of a history has a record of its own. */
    private static final int ENTRY_VERSION = 2;
    /** The key of an instance says most of its run. */
    private static final int INSTANCE_VERSION = 3;

    private static final ExitStatusJson EXIT = new ExitStatusJson("exitCode", "exitUnknown");

    private StateCodec() {}

    static ObjectNode write(JobDefinition job) {
        var json = begin(VERSION);
        json.set("definition", ImageSettingsFields.withoutNewFields(StoredForm.of(job)));
        job.batchWork()
                .ifPresent(work -> work.authorRoles()
                        .forEach(role -> json.withArrayProperty("authorRoles").add(role.value())));
        job.batchWork().ifPresent(work -> json.put("admitted", work.admitted()));
        job.spec().options().submitter().ifPresent(name -> json.put("submitter", name));
        return json;
    }

    static JobDefinition readJob(JsonNode json) {
        var definition = (ObjectNode) json.get("definition");
        if (FieldTable.selects(definition)) {
            spellSingleIndexesAsRanges(definition);
            var values = JobFormatReader.table(definition).read(definition);
            var roles = json.path("authorRoles")
                    .valueStream()
                    .map(role -> new Role(role.asText()))
                    .toList();
            var read = JobFormatReader.read(values, roles, Instant.EPOCH);
            values.requireValid();
            var job = read.orElseThrow();
            var spec = job.spec().withSubmitter(json.optional("submitter").map(JsonNode::asText));
            return json.path("admitted").asBoolean(wasLaunchedHere(job, values))
                    ? job.withAdmittedWork(spec)
                    : job.withSpec(spec);
        }
        var read = definition.has("parents")
                ? JobReader.readDependent(definition)
                : JobReader.readScheduled(definition, Instant.EPOCH);
        return read.orElseThrow();
    }

    /** Release 0.5 admitted and launched a single task itself, unless it had one of these settings. */
    private static boolean wasLaunchedHere(JobDefinition job, Values fields) {
        return job.batchWork().orElseThrow().isSingleTask()
                && Stream.of("outputsFrom", "executor").noneMatch(fields::has)
                && Stream.of("reuse", "partialOutputs").noneMatch(fields::flag)
                && fields.integer("ports") == 0
                && Set.of(0, 1).contains(fields.integer("priority"))
                && fields.json().at("/retries/exitCodes").isEmpty()
                && fields.json().at("/retries/disrupted").asBoolean();
    }

    /** Release 0.5 read a number in quotes as one index. The batch framework would reject the runs of such a job. */
    private static void spellSingleIndexesAsRanges(JsonNode work) {
        var array = work.path("array");
        if (array.isTextual() && array.asText().matches("[0-9]+")) {
            ((ObjectNode) work).put("array", array.asText() + "-" + array.asText());
        }
        work.path("steps").forEach(StateCodec::spellSingleIndexesAsRanges);
    }

    static ObjectNode write(Progress progress) {
        return ProgressCodec.write(begin(VERSION), progress);
    }

    static Progress readProgress(ObjectNode json) {
        return ProgressCodec.read(json);
    }

    static ObjectNode write(Run run) {
        var json = begin(VERSION);
        json.put("job", run.job().value());
        time(json, "due", run.due());
        if (run.slot()) {
            json.put("slot", true);
        }
        json.put("mark", run.mark());
        json.put("attempt", run.attempt());
        json.put("arguments", run.input().arguments());
        StoredJson.texts(json, "parameters", run.input().parameters());
        ProgressCodec.writeOrigin(json, run.origin());
        writeEvictions(json, run.evictions());
        time(json, "notBefore", run.notBefore());
        return json;
    }

    static Run readRun(JsonNode json) {
        return new Run(
                new JobName(text(json, "job")),
                time(json, "due"),
                json.path("slot").asBoolean(), // once the job's progress alone said so
                text(json, "mark"),
                json.path("attempt").asInt(),
                readInput(json),
                ProgressCodec.readOrigin(json),
                time(json, "notBefore"),
                json.path("evictions").asInt());
    }

    static ObjectNode write(Wave wave) {
        var json = begin(VERSION);
        time(json, "due", wave.due());
        json.put("mark", wave.mark());
        time(json, "decidedAt", wave.decidedAt());
        var jobs = json.putArray("jobs");
        wave.jobs().forEach(job -> jobs.add(job.value()));
        return json;
    }

    static Wave readWave(JsonNode json) {
        var jobs = new LinkedHashSet<JobName>();
        json.get("jobs").forEach(job -> jobs.add(new JobName(job.textValue())));
        return new Wave(time(json, "due"), text(json, "mark"), time(json, "decidedAt"), jobs);
    }

    /** What its key does not say: there may be many, each written three times. */
    static ObjectNode write(Instance instance) {
        var run = instance.run();
        var json = begin(INSTANCE_VERSION);
        if (run.slot()) {
            json.put("slot", true);
        }
        if (!run.input().arguments().isEmpty()) {
            json.put("arguments", run.input().arguments());
        }
        StoredJson.texts(json, "parameters", run.input().parameters());
        ProgressCodec.writeOrigin(json, run.origin());
        writeEvictions(json, run.evictions());
        writeElements(json, instance.elements());
        if (instance.revocable()) {
            json.put("revocable", true);
        }
        time(json, "notBefore", run.notBefore());
        json.put("agentId", instance.agentId().value());
        json.put("host", instance.host());
        StoredJson.texts(json, "location", instance.location());
        time(json, "stagedAt", instance.stagedAt());
        instance.startedAt().ifPresent(at -> time(json, "startedAt", at));
        instance.unreachableSince().ifPresent(at -> time(json, "unreachableSince", at));
        instance.stopping().ifPresent(why -> json.put("stopping", why.name()));
        return json;
    }

    static Instance readInstance(TaskId taskId, JsonNode json) {
        return new Instance(
                taskId,
                json.has("job") ? readRun(json) : readRun(taskId, json),
                new AgentId(text(json, "agentId")),
                text(json, "host"),
                StoredJson.texts(json, "location"),
                time(json, "stagedAt"),
                optionalTime(json, "startedAt"),
                optionalTime(json, "unreachableSince"),
                Optional.ofNullable(json.get("stopping")).map(why -> Instance.Stop.valueOf(why.textValue())),
                json.path("elements").asLong(),
                json.path("revocable").asBoolean());
    }

    private static Run readRun(TaskId taskId, JsonNode json) {
        var named = Run.named(taskId.value())
                .orElseThrow(() -> new IllegalArgumentException("the record key does not identify a run"));
        return new Run(
                named.job(),
                named.due(),
                json.path("slot").asBoolean(),
                named.mark(),
                named.attempt(),
                readInput(json),
                ProgressCodec.readOrigin(json),
                time(json, "notBefore"),
                json.path("evictions").asInt());
    }

    static ObjectNode write(HistoryEntry entry, long number) {
        var json = begin(ENTRY_VERSION);
        json.put("number", number);
        switch (entry) {
            case Ended ended -> write(json, ended);
            case Missed missed -> {
                json.put("missed", missed.reason().name());
                time(json, "first", missed.first());
                time(json, "last", missed.last());
                json.put("count", missed.count());
            }
        }
        return json;
    }

    private static void write(ObjectNode json, Ended ended) {
        json.put("taskId", ended.taskId().value());
        time(json, "due", ended.due());
        json.put("attempt", ended.attempt());
        json.put("agentId", ended.agentId().value());
        json.put("host", ended.host());
        ended.startedAt().ifPresent(at -> time(json, "startedAt", at));
        time(json, "endedAt", ended.endedAt());
        json.put("outcome", ended.outcome().name());
        ended.exit().ifPresent(exit -> EXIT.write(json, exit));
        json.put("message", ended.message());
        writeElements(json, ended.elements());
        writeEvictions(json, ended.evictions());
        ended.batchTask().ifPresent(task -> task.write(json.putObject("batchTask")));
    }

    static long readNumber(JsonNode json) {
        return json.get("number").longValue();
    }

    static HistoryEntry readEntry(JsonNode json) {
        return json.has("missed") ? readMissed(json) : readEnded(json);
    }

    /** As it was stored in one record. */
    static History readWholeHistory(JsonNode json) {
        var entries = new ArrayList<HistoryEntry>();
        json.get("entries").forEach(entry -> entries.add(readEntry(entry)));
        return new History(entries, entries.size());
    }

    private static Missed readMissed(JsonNode json) {
        return new Missed(
                time(json, "first"),
                time(json, "last"),
                json.path("count").asLong(),
                Reason.valueOf(text(json, "missed")));
    }

    private static Ended readEnded(JsonNode json) {
        return new Ended(
                new TaskId(text(json, "taskId")),
                time(json, "due"),
                json.path("attempt").asInt(),
                new AgentId(text(json, "agentId")),
                text(json, "host"),
                optionalTime(json, "startedAt"),
                time(json, "endedAt"),
                Outcome.valueOf(text(json, "outcome")),
                EXIT.read(json),
                text(json, "message"),
                json.path("elements").asLong(),
                json.path("evictions").asInt(),
                RunTask.read(json.path("batchTask")));
    }

    private static RunInput readInput(JsonNode json) {
        return new RunInput(json.path("arguments").asText(), StoredJson.texts(json, "parameters"));
    }

    private static void writeElements(ObjectNode json, long elements) {
        if (elements > 0) {
            json.put("elements", elements);
        }
    }

    private static void writeEvictions(ObjectNode json, int evictions) {
        if (evictions > 0) {
            json.put("evictions", evictions);
        }
    }
}
