package io.moorage.applications;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.bundle.StoredImage;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Child;
import io.moorage.workload.prepare.BuildRequest;
import io.moorage.workload.prepare.PreparedTasks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The field {@code build} of a task. Its pin is the name of the image, which is built unless the master has recorded one. */
record BuildInput(String workload, ObjectNode task, BuildRequest build, ObjectNode fields) implements PreparedInput {
    private static final String RECORDS = "built-image";
    private static final String REMEDY =
            "Fix the error and run it again. 'build.mem' and 'build.timeout' set the limits.";

    /** Returns the task's build, if it has one. Rejects an invalid one. */
    static Optional<BuildInput> of(ObjectNode part, ObjectNode task) {
        if (!BuildRequest.appliesTo(task)) {
            return Optional.empty();
        }
        var workload = part.path("id").asText();
        var build = BuildRequest.read(task, errors -> invalid(workload, errors));
        if (!BundleManifest.isId(build.context())) {
            throw invalid(workload, List.of("build.context: Must be the ID of an uploaded bundle."));
        }
        return Optional.of(new BuildInput(workload, task, build, build.fields(build.context(), build.dockerfile())));
    }

    private static RuntimeException invalid(String workload, List<String> errors) {
        return new InvalidReleaseException("Invalid 'build' in '%s'. %s".formatted(workload, String.join(" ", errors)));
    }

    @Override
    public String key() {
        return PreparedInput.hash(fields.toString());
    }

    @Override
    public Optional<String> inUse() {
        return Optional.empty(); // A stored definition does not have the inputs of its image.
    }

    @Override
    public void pin(Optional<String> result) {
        BuildRequest.setImage(task, result.orElseGet(() -> new StoredImage(PreparedTasks.PLACEHOLDER).name()));
    }

    @Override
    public Optional<String> prepare(PreparationJobs jobs) {
        var step = jobs.step(
                "build",
                workload,
                "Building the image of '%s'".formatted(workload),
                "Cannot build the image of '%s'.".formatted(workload),
                REMEDY);
        var query = Map.of("key", BuildRequest.key(fields), "role", jobs.role());
        if (!step.started()) {
            var recorded = step.callForJson("GET", RECORDS, query, JsonText.object());
            if (recorded.isEmpty() || recorded.get().hasNonNull("image")) {
                return recorded.map(response -> response.path("image").asText());
            }
        }
        return step.run(build.job(step.jobId(), fields, workload, jobs.role()))
                .flatMap(job -> image(step, job))
                // If the record cannot be stored, a later release only builds again.
                .filter(image -> jobs.call(
                                "PUT", RECORDS, query, JsonText.object().put("image", image))
                        .isPresent());
    }

    private static Optional<String> image(PreparationJobs.Step step, Child job) {
        return step.read(job, ImageBuild.RESULT)
                .map(text -> StoredImage.parse(text.strip())
                        .orElseThrow(() -> step.failure("Its job returned no image."))
                        .name());
    }
}
