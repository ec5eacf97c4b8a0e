package io.moorage.batch.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.requireMethod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.Outcome;
import io.moorage.batch.model.IndexRange;
import io.moorage.batch.slot.Slot;
import io.moorage.batch.slot.SlotScript;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Optional;

/** What became of each task of a job, page by page. */
record ResultRoutes(BatchEngine engine) {
    static final int LIMIT_MAX = 10_000;

    private static final int LIMIT_DEFAULT = 1_000;
    private static final int PARAMETER_CHARS_MAX = 1024 * 1024;
    private static final List<String> STATES = List.of("waiting", "live", "succeeded", "failed", "skipped");

    Response handle(Call call, String id) {
        requireMethod(call, "GET");
        var jobs = JobRoutes.members(engine, id);
        var wanted = call.parameter("state");
        if (wanted.isPresent() && !STATES.contains(wanted.get())) {
            throw reject(Kind.MALFORMED, "'state' is '%.20s', but must be one of %s.".formatted(wanted.get(), STATES));
        }
        int from = number(call, "from", 0, 0, Integer.MAX_VALUE);
        int limit = number(call, "limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
        return Answer.json(200, page(id, jobs, wanted, from, limit));
    }

    private static int number(Call call, String name, int absent, int min, int max) {
        var text = call.parameter(name).orElse(String.valueOf(absent));
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw reject(
                    Kind.MALFORMED,
                    "'%s' is '%.20s', but must be an integer from %d to %d.".formatted(name, text, min, max));
        }
        return Integer.parseInt(text);
    }

    /** Pages start at an index in a job, and at a position among all tasks in a workflow. */
    private static ObjectNode page(String id, List<Job> jobs, Optional<String> wanted, int from, int limit) {
        var json = JsonText.object().put("id", id);
        var results = json.putArray("results");
        int before = 0;
        long parameterChars = 0;
        for (var job : jobs) {
            var range = job.definition().work().range();
            var positions =
                    JobRoutes.isWorkflow(id, jobs) ? new IndexRange(before, before + job.tasks() - 1, 1) : range;
            for (int ordinal = positions.ordinalFrom(from); ordinal < job.tasks(); ordinal++) {
                var state = state(job, ordinal);
                if (wanted.isPresent() && !wanted.get().equals(state)) {
                    continue;
                }
                if (results.size() == limit || parameterChars > PARAMETER_CHARS_MAX) {
                    return json.put("next", positions.index(ordinal));
                }
                results.add(result(job, ordinal, range.index(ordinal), state));
                parameterChars +=
                        job.definition().work().parameters(ordinal).toString().length();
            }
            before += job.tasks();
        }
        return json;
    }

    static String state(Job job, int ordinal) {
        var kind = job.kind(ordinal);
        if (kind == Outcome.Kind.NONE) {
            var pending = job.skipped() > 0 ? "skipped" : "waiting";
            return job.live(ordinal).isPresent() ? "live" : pending;
        }
        return kind.failed() ? "failed" : "succeeded";
    }

    static ObjectNode result(Job job, int ordinal, int index, String state) {
        var json = JsonText.object().put("index", index).put("state", state);
        job.definition().step().ifPresent(step -> json.put("step", step.name()));
        job.definition()
                .work()
                .parameters(ordinal)
                .forEach((name, value) -> json.withObjectProperty("parameters").put(name, value));
        var outcome = job.outcome(ordinal);
        boolean missingOutput = outcome.equals(Outcome.OUTPUTS_UNSAVED);
        switch (outcome.kind()) {
            case SUCCEEDED, EXITED -> {
                // Clients take code 0 for a success, and any other would blame the command.
                if (!missingOutput) {
                    json.put("exitCode", outcome.detail());
                }
            }
            case SIGNALLED -> json.put("signal", outcome.detail());
            case NONE, OUT_OF_MEMORY, TIMED_OUT, KILLED, NOT_STARTED, UNKNOWN -> {}
        }
        if (outcome.kind().failed()) {
            json.put("outcome", missingOutput ? "missing_output" : JobJson.name(outcome.kind()));
            json.put("sentence", "Task %d %s.".formatted(index, outcome.sentence()));
        }
        int tries = job.tries(ordinal) + (state.equals("live") ? 1 : 0);
        json.put("tries", tries);
        if (job.attempts(ordinal) > tries) {
            json.put("launches", job.attempts(ordinal));
        }
        if (job.definition().claim().revocable()) {
            json.put("revocable", job.revocable(ordinal)).put("evictions", job.evictions(ordinal));
        }
        if (job.preemptions().of(ordinal) > 0) {
            json.put("preemptions", job.preemptions().of(ordinal));
        }
        job.live(ordinal)
                .ifPresent(task -> json.put(
                        "started", task.slot().map(Slot::isFirstStarted).orElse(task.started())));
        job.lastTaskId(ordinal).ifPresent(taskId -> json.put("taskId", taskId.value()));
        if (job.definition().reuse()) {
            json.put("filePrefix", SlotScript.filePrefix(index));
        }
        job.lastAgentId(ordinal).ifPresent(agentId -> json.put("agentId", agentId.value()));
        return json;
    }
}
