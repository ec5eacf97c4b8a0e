package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.prepare.PreparedTasks;
import io.moorage.workload.prepare.PythonInputs;
import io.moorage.workload.prepare.PythonJobs;
import io.moorage.workload.spec.PythonSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The field {@code python} of a task. Its pin is the bundle with the lock, which one job resolves and another installs as a trial. */
record PythonInput(ObjectNode part, ObjectNode task, ObjectNode python, Optional<JsonNode> earlier)
        implements PreparedInput {
    private static final String LOCK = "lock";
    private static final String ENTRY = "entry";
    private static final String DIRECTORY = "directory";
    private static final String REMEDY = "Fix the error and run it again.";

    /** Returns the task's requirements, if they need a lock. Those without a source are left for the part's kind to reject. */
    static Optional<PythonInput> of(ObjectNode part, ObjectNode task, Optional<JsonNode> earlier) {
        return task.get(PythonSpec.NAME) instanceof ObjectNode python
                        && PythonInputs.needsLock(python)
                        && python.hasNonNull("source")
                ? Optional.of(new PythonInput(part, task, python, earlier))
                : Optional.empty();
    }

    @Override
    public String key() {
        var inputs = PythonInputs.of(python);
        return PreparedInput.hash(String.join(
                "\0", inputs.source(), inputs.requirements(), inputs.version(), String.join("\0", inputs.extras())));
    }

    @Override
    public Optional<String> inUse() {
        return earlierLock(PythonInputs.of(python)::equals);
    }

    @Override
    public void pin(Optional<String> result) {
        lock(python, result.orElse(PreparedTasks.PLACEHOLDER));
    }

    @Override
    public Optional<String> prepare(PreparationJobs jobs) {
        var descriptions = new PythonJobs(part, task, jobs.role());
        var resolve = step(jobs, "resolve", "Resolving");
        return resolve.once(() -> resolve.run(descriptions.resolve(
                                resolve.jobId(),
                                python,
                                python.path(ENTRY).asText(requirements()),
                                python.path(DIRECTORY).asText(""),
                                lockToKeep()))
                        .flatMap(job -> resolve.bundle(job, PythonJobs.LOCK)))
                .filter(lock -> {
                    var install = step(jobs, "install", "Installing");
                    return install.run(descriptions.install(install.jobId(), lock(python.deepCopy(), lock)))
                            .isPresent();
                });
    }

    private PreparationJobs.Step step(PreparationJobs jobs, String verb, String activity) {
        var workload = part.path("id").asText();
        var object = "the Python requirements in '%s' of '%s'".formatted(requirements(), workload);
        return jobs.step(verb, workload, activity + " " + object, "Cannot %s %s.".formatted(verb, object), REMEDY);
    }

    private String requirements() {
        return PythonInputs.of(python).requirements();
    }

    /** Returns the lock whose versions stay if only the code of local packages has changed. Another role could not fetch it. */
    private Optional<String> lockToKeep() {
        return earlier.filter(running -> running.path("role").equals(part.path("role")))
                .flatMap(running -> earlierLock(inputs -> inputs.requirements().equals(requirements())));
    }

    private Optional<String> earlierLock(Predicate<PythonInputs> wanted) {
        return earlier.stream()
                .filter(JsonNode::isObject)
                .flatMap(running -> PreparedTasks.of((ObjectNode) running).stream())
                .map(running -> running.path(PythonSpec.NAME))
                .filter(running -> running.hasNonNull(LOCK) && wanted.test(PythonInputs.of(running)))
                .map(running -> running.path(LOCK).asText())
                .findFirst();
    }

    private static ObjectNode lock(ObjectNode python, String lock) {
        return python.put(LOCK, lock).remove(List.of(ENTRY, DIRECTORY));
    }
}
