package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.SharedFields;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a workflow as one job for each step. The workflow's other fields are the defaults of its steps. */
public final class WorkflowReader {
    private static final List<String> WORKFLOW_ONLY = List.of("id", "role", "forgetAfterSeconds", "notify", "steps");
    private static final List<String> STEP_ONLY =
            Stream.concat(Stream.of("name", "outputs"), Step.EDGES.stream()).toList();

    private final Problems problems = new Problems(Dialect.NATIVE);
    private final Cursor workflow;
    private final Set<String> parameters;
    private final Map<String, JobDefinition> jobs = new LinkedHashMap<>();
    private long bytes;

    private WorkflowReader(JsonNode json, Set<String> parameters) {
        this.parameters = parameters;
        workflow = new Cursor(json, problems);
    }

    /** Returns at least one job, each after its dependencies. */
    public static Result<List<JobDefinition>> read(JsonNode json) {
        return read(json, Set.of());
    }

    static Result<List<JobDefinition>> read(JsonNode json, Set<String> parameters) {
        var reader = new WorkflowReader(json, parameters);
        reader.readSteps();
        return JobReader.result(reader.problems, "The workflow is not valid", () -> List.copyOf(reader.jobs.values()));
    }

    private void readSteps() {
        var id = JobReader.readId(workflow);
        STEP_ONLY.stream()
                .filter(workflow::has)
                .forEach(field -> workflow.invalidAt(field, "Must be set in a step, not in the workflow."));
        var steps = StepGraph.sort(workflow.objects("steps", JobLimits.STEPS_MAX).stream()
                .map(fields -> new StepGraph.Node(Step.read(id, 0, fields), fields))
                .toList());
        if (!problems.all().isEmpty()) {
            return;
        }
        if (steps.isEmpty()) {
            workflow.invalidAt("steps", "Must list at least one step.");
        }
        for (var node : steps) {
            readStep(node.step(), node.fields());
            if (bytes > JobLimits.DEFINITION_BYTES_MAX) {
                workflow.invalidAt(
                        "steps",
                        "The steps with their defaults exceed %d bytes. Move large content into files.",
                        JobLimits.DEFINITION_BYTES_MAX);
                return;
            }
        }
        checkTasks(jobs.values(), workflow);
    }

    static void checkTasks(Collection<JobDefinition> steps, Cursor workflow) {
        long tasks = steps.stream().mapToLong(JobDefinition::tasks).sum();
        if (tasks > JobLimits.TASKS_MAX) {
            workflow.invalidAt("steps", "Too many tasks: %d (limit %d).", tasks, JobLimits.TASKS_MAX);
        }
    }

    private void readStep(Step step, Cursor fields) {
        WORKFLOW_ONLY.stream()
                .filter(fields.node()::has)
                .forEach(field -> fields.invalidAt(field, "Must be set in the workflow, not in a step."));
        var json = withDefaults(fields.node()).put("id", step.jobId());
        bytes += json.toString().getBytes(StandardCharsets.UTF_8).length;
        switch (JobReader.read(json, Optional.of(step), parameters)) {
            case Result.Refused<JobDefinition> refused ->
                refused.refusal().details().forEach(problem -> {
                    boolean inherited = fields.node().at(problem.path()).isMissingNode()
                            && !workflow.node().at(problem.path()).isMissingNode();
                    problems.value((inherited ? "" : fields.path()) + problem.path(), "%s", problem.error());
                });
            case Result.Ok<JobDefinition> ok -> jobs.put(step.name(), limitInputs(ok.value(), jobs, fields));
        }
    }

    private ObjectNode withDefaults(JsonNode step) {
        var json = JsonText.object();
        for (var source : List.of(workflow.node(), step)) {
            source.forEachEntry((name, value) -> {
                if (name.equals("env")
                        && json.get(name) instanceof ObjectNode defaults
                        && value instanceof ObjectNode own) {
                    json.set(name, defaults.deepCopy().setAll(own));
                } else if (!name.equals("steps") && !STEP_ONLY.contains(name)) {
                    json.set(name, value);
                }
            });
        }
        if (step.at("/container/docker").has(SharedFields.IMAGE) && !step.has(SharedFields.IMAGE)) {
            json.remove(SharedFields.IMAGE);
        }
        return json;
    }

    /** Checks a step's inputs, and lowers its concurrency to their limit. {@code earlier} has the steps before it by name. */
    static JobDefinition limitInputs(JobDefinition job, Map<String, JobDefinition> earlier, Cursor fields) {
        int inputs = countInputs(job.step().orElseThrow(), earlier, fields);
        checkFiles(job, inputs, fields);
        return job.withConcurrencyAtMost(JobLimits.LIVE_INPUTS_MAX / Math.max(1, inputs));
    }

    private static int countInputs(Step step, Map<String, JobDefinition> jobs, Cursor fields) {
        int inputs = 0;
        for (var name : step.inputs()) {
            var producer = jobs.get(name);
            if (producer != null && !producer.step().orElseThrow().outputs().isEmpty()) {
                inputs += producer.tasks();
            } else if (producer != null && fields.has("inputs")) {
                fields.invalidAt("inputs", "Step '%s' declares no outputs.", name);
            }
        }
        return inputs;
    }

    private static void checkFiles(JobDefinition job, int inputs, Cursor fields) {
        int max = Math.min(JobLimits.INPUTS_MAX, JobLimits.LIVE_INPUTS_MAX / (job.gang() ? job.tasks() : 1));
        if (inputs > max) {
            fields.invalidAt(
                    "inputs",
                    "Each task would receive the outputs of %d tasks (limit %d). List fewer steps in 'inputs'.",
                    inputs,
                    max);
        }
        if (job.spec().executor().isPresent()
                && (inputs > 0 || !job.step().orElseThrow().outputs().isEmpty())) {
            fields.invalidAt("executor", "Cannot be combined with inputs or outputs.");
        }
    }
}
