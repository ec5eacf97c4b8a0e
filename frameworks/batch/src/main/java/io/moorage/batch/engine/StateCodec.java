package io.moorage.batch.engine;

import static io.moorage.workload.state.StoredJson.begin;
import static io.moorage.workload.state.StoredJson.number;
import static io.moorage.workload.state.StoredJson.optionalTime;
import static io.moorage.workload.state.StoredJson.text;
import static io.moorage.workload.state.StoredJson.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobFormatReader;
import io.moorage.batch.model.JobReader;
import io.moorage.batch.model.Step;
import io.moorage.batch.model.StoredForm;
import io.moorage.batch.slot.Slot;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.ImageSettingsFields;
import io.moorage.workload.state.StoredJson;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads the stored records but for chunks: JSON, each with its version in {@code v}. What cannot be read is thrown as it is.
 */
final class StateCodec {
    static final int VERSION = 1;

    /** Fields of a definition that release 0.5 stored beside it. */
    private static final List<String> OUTER_FIELDS = List.of("torchVariables", "partialOutputs");

    private StateCodec() {}

    static ObjectNode writeJob(Job job) {
        var json = begin(VERSION);
        json.set("definition", ImageSettingsFields.withoutNewFields(StoredForm.of(job.definition())));
        job.definition()
                .step()
                .ifPresent(step -> json.set(
                        "step", step.toJson().put("workflow", step.workflow()).put("position", step.position())));
        job.definition().spec().options().submitter().ifPresent(name -> json.put("submitter", name));
        json.put("tag", job.tag());
        time(json, "createdAt", job.createdAt());
        return EarlierGangs.mark(json);
    }

    static Job readJob(JsonNode json) {
        var step = json.optional("step")
                .map(stored -> Step.read(
                        text(stored, "workflow"),
                        number(stored, "position"),
                        new Cursor(stored, new Problems(Dialect.NATIVE))));
        var definition = json.path("definition");
        if (definition instanceof ObjectNode fields) {
            OUTER_FIELDS.stream().filter(json::has).forEach(field -> fields.set(field, json.get(field)));
        }
        var read = readDefinition(definition, step);
        var submitted = json.optional("submitter")
                .map(name -> read.withSpec(read.spec().withSubmitter(Optional.of(name.asText()))))
                .orElse(read);
        return new Job(submitted, text(json, "tag"), time(json, "createdAt"));
    }

    private static JobDefinition readDefinition(JsonNode json, Optional<Step> step) {
        if (FieldTable.selects(json)) {
            return JobFormatReader.readStored(json, step);
        }
        return JobReader.read(json, step).orElseThrow(refusal -> {
            // The list of jobs shows this text under "unreadableRecords".
            var details = refusal.details().stream()
                    .map(at -> "Problem[path=%s, sentence=%s]".formatted(at.path(), at.error()));
            return new IllegalArgumentException(refusal.message() + details.toList());
        });
    }

    /** What of a job changes now and then, its definition apart. */
    static ObjectNode writeCourse(Job job) {
        var json = begin(VERSION).put("removing", job.removing());
        job.startedAt().ifPresent(at -> time(json, "startedAt", at));
        job.firstStartedAt().ifPresent(at -> time(json, "firstStartedAt", at));
        job.endedAt().ifPresent(at -> time(json, "endedAt", at));
        job.laterTags()
                .forEach((launch, tag) -> json.withObjectProperty("laterTags").put(launch.toString(), tag));
        if (job.slotsLaunched() > 0) {
            json.put("slots", job.slotsLaunched());
        }
        if (job.stopped()) {
            json.put("stopped", true);
        }
        if (job.held()) {
            json.put("held", true);
        }
        job.restarting().stream()
                .map(TaskId::value)
                .sorted()
                .forEach(task -> json.withArrayProperty("restarting").add(task));
        if (job.hasResultFiles()) {
            json.put("resultFiles", true);
        }

        job.imageDigest().ifPresent(digest -> json.put("imageDigest", digest));
        job.preemptions().write(json, "preemptions");
        job.laterEvictions().write(json, "laterEvictions");
        var agents = json.putArray("agents");
        job.agents().forEach(agent -> agents.add(agent.value()));
        return json;
    }

    static void readCourse(JsonNode json, Job into) {
        List<AgentId> agents = json.path("agents")
                .valueStream()
                .map(agent -> new AgentId(agent.asText()))
                .toList();
        StoredJson.texts(json, "laterTags")
                .forEach((launch, tag) -> into.laterTags().put(Integer.valueOf(launch), tag));
        into.slotsLaunched(json.path("slots").asInt());
        into.stopped(json.path("stopped").asBoolean());
        into.held(json.path("held").asBoolean());
        json.path("restarting").forEach(task -> into.restarting().add(new TaskId(task.asText())));
        into.hasResultFiles(json.path("resultFiles").asBoolean());
        into.imageDigest(Optional.ofNullable(json.path("imageDigest").textValue()));
        into.preemptions().read(json.path("preemptions"));
        into.laterEvictions().read(json.path("laterEvictions"));
        into.start(optionalTime(json, "startedAt"));
        into.firstStartedAt(optionalTime(json, "firstStartedAt"));
        into.restore(json.path("removing").asBoolean(), optionalTime(json, "endedAt"), agents);
    }

    static ObjectNode writeTask(LiveTask task) {
        var json = begin(VERSION)
                .put("ordinal", task.ordinal())
                .put("launch", task.launch())
                .put("agent", task.agentId().value())
                .put("launchedAt", task.launchedAt().toEpochMilli())
                .put("started", task.started());
        task.frameworkId().ifPresent(id -> json.put("framework", id.value()));
        StoredJson.texts(json, "location", task.location());
        if (task.fallback()) {
            json.put("fallback", true);
        }
        task.slot().ifPresent(slot -> json.set("slot", slot.toJson()));
        task.unreachableSince().ifPresent(at -> time(json, "unreachableSince", at));
        return json;
    }

    static LiveTask readTask(String jobId, TaskId id, JsonNode json) {
        return new LiveTask(
                id,
                jobId,
                number(json, "ordinal"),
                number(json, "launch"),
                new AgentId(text(json, "agent")),
                json.optional("framework").map(stored -> new FrameworkId(text(json, "framework"))),
                StoredJson.texts(json, "location"),
                time(json, "launchedAt"),
                json.path("started").asBoolean(),
                LiveTask.Condition.STAGING,
                optionalTime(json, "unreachableSince"),
                json.path("fallback").asBoolean(),
                json.optional("slot").map(Slot::of));
    }
}
