package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A workflow or job that is stored under a name, and run with values for its parameters. */
public record StoredDefinition(String id, List<Parameter> parameters, List<JobDefinition> jobs) {
    /** A run's ID is the definition's ID, a dash and a tag of this length. */
    private static final String SAMPLE_TAG = "00000000";

    public StoredDefinition {
        parameters = List.copyOf(parameters);
        jobs = List.copyOf(jobs);
    }

    /** Reads the older syntax. */
    public static Result<StoredDefinition> read(JsonNode json) {
        if (!(json instanceof ObjectNode object)) {
            return Result.malformed("The definition must be a JSON object.");
        }

        var names = Set.copyOf(json.path("parameters").findValuesAsText("name"));
        var jobs = DefinitionReader.read(object.deepCopy().without("parameters"), names);
        var problems = new Problems(Dialect.NATIVE);
        var fields = new Cursor(json, problems);
        var parameters = Parameter.readAll(fields, jobs.toOptional().orElse(List.of()));
        return jobs.flatMap(valid -> {
            if (!fields.has("parameters")) {
                fields.invalidAt("parameters", "Is required. Use an empty list if there are none.");
            }
            checkIds(valid, fields);
            return JobReader.result(
                    problems,
                    "The definition is not valid",
                    () -> new StoredDefinition(json.path("id").asText(), parameters, valid));
        });
    }

    static StoredDefinition readFormat(Values definition) {
        var jobs = JobFormatReader.read(definition);
        checkIds(jobs, definition.cursor());
        return new StoredDefinition(definition.text("id"), Parameter.readAll(definition, jobs), jobs);
    }

    private static void checkIds(List<JobDefinition> jobs, Cursor fields) {
        int max = JobDefinition.ID_LENGTH_MAX - 1 - SAMPLE_TAG.length();
        jobs.stream()
                .filter(job -> job.id().length() > max)
                .forEach(job -> fields.invalidAt(
                        "id", "Too long: '%s' exceeds %d characters, so the ID of a run does not fit.", job.id(), max));
    }

    public Role role() {
        return jobs.getFirst().role();
    }

    /** Returns a copy with other jobs, unless it could not be read again or its runs would exceed a limit. */
    public Result<StoredDefinition> withJobs(List<JobDefinition> admitted) {
        var changed = new StoredDefinition(id, parameters, admitted);
        var defaults = parameters.stream()
                .collect(Collectors.toMap(
                        Parameter::name, one -> one.defaultValue().orElse("")));
        return DefinitionReader.read(changed.definitionOfRun(id + "-" + SAMPLE_TAG, defaults))
                .flatMap(valid -> StoredForm.readStored(StoredForm.of(changed)));
    }

    /** Returns the definition of one run. The request has the values in {@code parameters}, and may have an {@code id}. */
    public Result<JsonNode> run(String tag, JsonNode request) {
        if (!request.isObject()) {
            return Result.malformed(
                    "The request must be a JSON object such as {\"parameters\": {\"NAME\": \"VALUE\"}}.");
        }
        var problems = new Problems(Dialect.NATIVE);
        var fields = new Cursor(request, problems);
        var values = new TreeMap<>(fields.textByName("parameters", JobLimits.PARAMETERS_MAX));
        var runId = fields.has("id") ? JobReader.readId(fields) : id + "-" + tag;
        fields.rejectUnknown();
        return JobReader.result(problems, "The request is not valid", () -> values)
                .flatMap(this::withDefaults)
                .map(all -> definitionOfRun(runId, all));
    }

    private Result<Map<String, String>> withDefaults(Map<String, String> given) {
        var names = parameters.stream().map(Parameter::name).toList();
        var unknown =
                given.keySet().stream().filter(name -> !names.contains(name)).toList();
        if (!unknown.isEmpty()) {
            return Result.refused(
                    Kind.INVALID,
                    "'%s' has no parameter '%s'. Its parameters are: %s.",
                    id,
                    String.join("', '", unknown),
                    names.isEmpty() ? "none" : String.join(", ", names));
        }
        var all = new TreeMap<>(given);
        parameters.forEach(one -> one.defaultValue().ifPresent(value -> all.putIfAbsent(one.name(), value)));
        var missing = names.stream().filter(name -> !all.containsKey(name)).toList();
        return missing.isEmpty()
                ? new Result.Ok<>(all)
                : Result.refused(Kind.INVALID, "'%s' requires a value for '%s'.", id, String.join("', '", missing));
    }

    private JsonNode definitionOfRun(String runId, Map<String, String> values) {
        var json = StoredForm.ofRun(this).put("id", runId);
        values.forEach((name, value) -> json.withObjectProperty("env").put(name, value));
        return json;
    }

    /** Returns the definition in the older syntax. */
    public ObjectNode toJson() {
        return jobsToJson().set("parameters", parametersToJson());
    }

    public JsonNode parametersToJson() {
        var array = JsonText.array();
        for (var parameter : parameters) {
            var json = array.addObject().put("name", parameter.name());
            parameter.defaultValue().ifPresent(value -> json.put("default", value));
        }
        return array;
    }

    ObjectNode jobsToJson() {
        return jobs.getFirst().step().isPresent()
                ? JobWriter.writeWorkflow(id, jobs)
                : JobWriter.write(jobs.getFirst());
    }
}
