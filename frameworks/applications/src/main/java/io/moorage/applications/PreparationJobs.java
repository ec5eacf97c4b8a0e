package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Declares the jobs and requests for one {@link PreparedInput}, in one call of the operator. A method that returns nothing has to wait, and
 * one that cannot succeed throws a {@link FailedException}.
 */
final class PreparationJobs {
    /** How long after its end a job's result may be unreadable, such as while its agent reconnects. */
    static final Duration READ_TIME_MAX = Duration.ofMinutes(5);

    private static final String KIND = "batch";
    private static final int ID_LENGTH_MAX = 64;
    private static final int HASH_LENGTH = 12;
    private static final Duration CHECK_FIT_EVERY = Duration.ofSeconds(30);

    private final Context context;
    private final String token;
    private final Role role;
    private final String key;
    private final Map<String, String> pins;
    private final Map<String, String> notes = new HashMap<>();
    private String activity = "";

    /** A preparation has failed. */
    static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Optional<Child> job;

        private FailedException(String message, Optional<Child> job) {
            super(message, null, false, false);
            this.job = job;
        }

        Optional<Child> job() {
            return job;
        }
    }

    PreparationJobs(Context context, String token, Role role, String key, Map<String, String> pins) {
        this.context = context;
        this.token = token;
        this.role = role;
        this.key = key;
        this.pins = pins;
    }

    String role() {
        return role.value();
    }

    /** Returns the results of {@link Step#once}, which the next call needs among its pins. */
    Map<String, String> notes() {
        return notes;
    }

    /** Returns what the last step does, without a full stop. */
    String activity() {
        return activity;
    }

    /** Sends a request below the path of the native API. */
    Optional<Outcome> call(String method, String path, Map<String, String> query, JsonNode body) {
        return context.call(method, IoCall.CallApi.PATH + path, query, body);
    }

    /**
     * Begins a step with one job. The hash is in the first word of the job's ID, so no team's reserved prefix covers that ID.
     *
     * @param failure the first sentence of an error
     * @param remedy its last ones
     */
    Step step(String verb, String workload, String doing, String failure, String remedy) {
        var hash = PreparedInput.hash(String.join("\0", context.id(), token, role(), key));
        var id = (verb + hash.substring(0, HASH_LENGTH) + "-" + workload).replaceAll("[^A-Za-z0-9]+", "-");
        activity = doing;
        return new Step(id.substring(0, Math.min(id.length(), ID_LENGTH_MAX)), failure, remedy);
    }

    /** One job, and the requests before and after it. */
    final class Step {
        private final String jobId;
        private final String failure;
        private final String remedy;

        private Step(String jobId, String failure, String remedy) {
            this.jobId = jobId;
            this.failure = failure;
            this.remedy = remedy;
        }

        String jobId() {
            return jobId;
        }

        /** Returns whether an earlier call has declared the job. */
        boolean started() {
            return job().isPresent();
        }

        /** Keeps the step's result, so that later steps no longer depend on its job and that job's agent. */
        Optional<String> once(Supplier<Optional<String>> work) {
            var result = Optional.ofNullable(pins.get(jobId)).or(work);
            result.ifPresent(value -> notes.put(jobId, value));
            return result;
        }

        /** Declares the job, and returns it once it has succeeded. */
        Optional<Child> run(ObjectNode definition) {
            var job = context.apply(KIND, jobId, definition, token, Map.of());
            var refused = "child '%s' is refused. ".formatted(job.name());
            var refusal = context.refusal().filter(text -> text.startsWith(refused));
            if (refusal.isPresent()) {
                throw failure("Its job is refused. " + refusal.get().substring(refused.length()));
            }
            if (job.stage() != Child.Stage.SUBMITTED) {
                return Optional.empty();
            }
            if (!job.exists() || job.state() == Workload.State.STOPPING) {
                throw failure("Its job was removed.");
            }
            if (job.state() == Workload.State.FAILED) {
                throw failure(
                        job.report().at("/result/cause").asText(job.message()).replaceFirst("^Task 0 ", "Its job "));
            }
            if (job.state() == Workload.State.WAITING) {
                requireFit(job.report().at("/waiting/0/wants"));
            }
            return Optional.of(job).filter(any -> job.state() == Workload.State.SUCCEEDED);
        }

        private void requireFit(JsonNode wants) {
            var query = Map.of(
                    "role", role(),
                    "cpus", wants.path("cpus").decimalValue().toPlainString(),
                    "mem", wants.path("mem").decimalValue().toPlainString());
            var cause = context.call(
                            "GET", IoCall.CallApi.PATH + "explain/fit", query, JsonText.object(), CHECK_FIT_EVERY)
                    .filter(Outcome::succeeded)
                    .flatMap(outcome -> outcome.json().optional("cause"));
            if (cause.isPresent()) {
                throw failure("Its job fits on no agent. " + cause.get().asText());
            }
        }

        /** Returns a small text file of the job that has succeeded. */
        Optional<String> read(Child job, String file) {
            var task = job.report().at("/tasks/0");
            var path = "tasks/%s/%s/file"
                    .formatted(
                            task.path("frameworkId").asText(), task.path("id").asText());
            var query = Map.of("path", file, "agent", task.path("agentId").asText());
            return inTime(job, file, succeeded(call("GET", path, query, JsonText.object())))
                    .map(Outcome::output);
        }

        /** Stores a file of the job that has succeeded as a bundle, and returns its ID. */
        Optional<String> bundle(Child job, String file) {
            var task = job.report().at("/tasks/0");
            var body = JsonText.object()
                    .put("frameworkId", task.path("frameworkId").asText())
                    .put("taskId", task.path("id").asText())
                    .put("agentId", task.path("agentId").asText())
                    .put("path", file);
            return inTime(job, file, callForJson("POST", "bundles/from-task", Map.of("role", role()), body))
                    .map(response -> response.path("id").asText());
        }

        Optional<JsonNode> callForJson(String method, String path, Map<String, String> query, JsonNode body) {
            return succeeded(call(method, path, query, body)).map(Outcome::json);
        }

        private Optional<Outcome> succeeded(Optional<Outcome> outcome) {
            if (outcome.isPresent() && !outcome.get().succeeded()) {
                throw failure(outcome.get().error());
            }
            return outcome;
        }

        /** A request is repeated for as long as the agent is away, which may be for ever. */
        private <T> Optional<T> inTime(Child job, String file, Optional<T> result) {
            var endedAt = job.report().optional("endedAt").map(at -> Instant.parse(at.asText()));
            if (result.isEmpty() && endedAt.isPresent()) {
                var left = Duration.between(context.now(), endedAt.get().plus(READ_TIME_MAX));
                if (!left.isPositive()) {
                    throw failure(
                            "Its job's file '%s' could not be read within %d minutes. Check the agent and the store."
                                    .formatted(file, READ_TIME_MAX.toMinutes()));
                }
                context.askAgainAfter(left);
            }
            return result;
        }

        FailedException failure(String cause) {
            var sentence = cause.strip().replaceFirst("\\.?$", ".");
            return new FailedException(String.join(" ", failure, sentence, remedy), job());
        }

        private Optional<Child> job() {
            return context.find(KIND + ":" + jobId);
        }
    }
}
