package io.moorage.cron.engine;

import static io.moorage.workload.state.StoredJson.begin;
import static io.moorage.workload.state.StoredJson.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ExitStatus;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.Waves.Wave;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobFormatReader;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.StoredForm;
import io.moorage.framework.model.ExitStatusJson;
import io.moorage.framework.state.StoredRecords;
import io.moorage.framework.state.StoredRecords.Form;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.spec.ImageSettingsFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
    private static final StoredRecords RECORDS = new StoredRecords(
            new Form<>(ExitStatus.class, EXIT::write, json -> EXIT.read(json).orElseThrow()));

    private StateCodec() {}

    static void warmUp() {
        RECORDS.warmUp(StoredProgress.class, Run.class, Wave.class, Instance.class, Ended.class, Missed.class);
    }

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
        var json = RECORDS.write(VERSION, StoredProgress.of(progress));
        progress.counters().write(json);
        return json;
    }

    static Progress readProgress(ObjectNode json) {
        return RECORDS.read(json, StoredProgress.class).with(Counters.read(json));
    }

    static ObjectNode write(Run run) {
        return RECORDS.write(VERSION, run);
    }

    static Run readRun(JsonNode json) {
        return RECORDS.read(json, Run.class);
    }

    static ObjectNode write(Wave wave) {
        return RECORDS.write(VERSION, wave);
    }

    static Wave readWave(JsonNode json) {
        return RECORDS.read(json, Wave.class);
    }

    /** Leaves out what the key says: there may be many instances, each written three times. */
    static ObjectNode write(Instance instance) {
        return RECORDS.write(INSTANCE_VERSION, instance).remove(List.of("taskId", "job", "due", "mark", "attempt"));
    }

    static Instance readInstance(TaskId taskId, ObjectNode json) {
        if (!json.has("job")) {
            var run = Run.named(taskId.value())
                    .orElseThrow(() -> new IllegalArgumentException("the record key does not identify a run"));
            json.put("job", run.job().value()).put("mark", run.mark()).put("attempt", run.attempt());
            time(json, "due", run.due());
        }
        return RECORDS.read(json.put("taskId", taskId.value()), Instance.class);
    }

    /** The fields of an exit status are stored among those of the entry. */
    static ObjectNode write(HistoryEntry entry, long number) {
        var json = RECORDS.write(ENTRY_VERSION, entry).put("number", number);
        return json.remove("exit") instanceof ObjectNode exit ? json.setAll(exit) : json;
    }

    static long readNumber(JsonNode json) {
        return json.get("number").longValue();
    }

    static HistoryEntry readEntry(JsonNode json) {
        EXIT.read(json).ifPresent(exit -> EXIT.write(json.withObjectProperty("exit"), exit));
        return json.has("missed") ? RECORDS.read(json, Missed.class) : RECORDS.read(json, Ended.class);
    }

    /** As it was stored in one record. */
    static History readWholeHistory(JsonNode json) {
        var entries = new ArrayList<HistoryEntry>();
        json.get("entries").forEach(entry -> entries.add(readEntry(entry)));
        return new History(entries, entries.size());
    }
}
