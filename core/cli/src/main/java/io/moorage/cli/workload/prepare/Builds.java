package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workdir.BuildContext;
import io.moorage.cli.workload.definition.NativeSyntax;
import io.moorage.codec.text.SourceMap;
import io.moorage.protocol.api.BundleApi;
import io.moorage.workload.prepare.BuildRequest;
import io.moorage.workload.spec.BuildField;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Replaces {@code build} with the image that the cluster builds, or has built from the same files before. */
public final class Builds implements Preparation {
    private static final String FIELD = BuildField.FIELD.name();
    private static final String IMAGE = "image";
    private static final int NAME_LENGTH_MAX = 32;

    private final Map<List<Path>, BuildContext> contexts = new HashMap<>();
    private final VariableFiles variableFiles;

    Builds(VariableFiles variableFiles) {
        this.variableFiles = variableFiles;
    }

    /** Returns the image of a directory that no definition names. */
    public static String imageOf(Path directory, Verb verb, MasterClient master, JobRunner jobs, String role)
            throws InterruptedException {
        var path = directory.toAbsolutePath().normalize();
        var task = Json.object().put("id", String.valueOf(path.getFileName())).put(FIELD, path.toString());
        var definition = NativeSyntax.typed(task, path.toString(), new SourceMap());
        new Builds(VariableFiles.NONE)
                .prepare(task, new Destination(verb, master, jobs, definition, definition.id(), role, false));
        return task.get(IMAGE).asText();
    }

    @Override
    public boolean appliesTo(ObjectNode task) {
        return BuildRequest.appliesTo(task);
    }

    @Override
    public void stub(ObjectNode task) {
        BuildRequest.setImage(task, new StoredImage(PLACEHOLDER).name());
    }

    @Override
    public void prepare(ObjectNode task, Destination to) throws InterruptedException {
        var build = read(task, to);
        var context = context(task, build, to);
        var fields = build.fields(context.bundle().id(to.role()), context.dockerfile());
        var key = BuildRequest.key(fields);
        var known = find(key, to);
        if (known.isPresent()) {
            BuildRequest.setImage(task, known.get());
        } else if (to.dryRun()) {
            to.verb()
                    .invocation()
                    .err()
                    .println("Would build the image of '%s'."
                            .formatted(to.definition().id()));
            BuildRequest.setImage(task, new StoredImage(BundleManifest.idOf(key)).name());
        } else {
            context.bundle().upload(to.role());
            var image = run(build.job(jobId(to), fields, to.definition().id(), to.role()), to);
            remember(key, image, to);
            BuildRequest.setImage(task, image);
        }
    }

    @Override
    public void preparePart(ObjectNode task, Destination to) {
        var context = context(task, read(task, to), to);
        var bundle = context.bundle();
        (task.get(FIELD) instanceof ObjectNode given ? given : task.putObject(FIELD))
                .put("context", to.dryRun() ? bundle.id(to.role()) : bundle.upload(to.role()))
                .put("dockerfile", context.dockerfile());
    }

    private BuildContext context(ObjectNode task, BuildRequest build, Destination to) {
        var directory = to.path(task, FIELD, build.context());
        return contexts.computeIfAbsent(
                List.of(directory, dockerfile(directory, build, to)),
                paths -> BuildContext.of(
                        to.verb(),
                        to.master(),
                        directory,
                        paths.getLast(),
                        variableFiles.omitFrom(directory, ".dockerignore", to.verb())));
    }

    private static BuildRequest read(ObjectNode task, Destination to) {
        return BuildRequest.read(
                task,
                errors -> FailedException.refused(
                        "Invalid 'build' in '%s', line %d."
                                .formatted(
                                        to.definition().file(),
                                        to.definition().source().line(task, FIELD)),
                        String.join("\n", errors),
                        "Fix the file and retry."));
    }

    /** Each command has its own job, because it deletes the job when it ends. */
    private static String jobId(Destination to) {
        var workload = to.definition().id();
        var name = workload.substring(0, Math.min(workload.length(), NAME_LENGTH_MAX));
        return "build-%s-%.8s".formatted(name, UUID.randomUUID()).replaceAll("[^A-Za-z0-9]+", "-");
    }

    private static Path dockerfile(Path directory, BuildRequest build, Destination to) {
        try {
            return directory.resolve(build.dockerfile()).normalize();
        } catch (InvalidPathException e) {
            throw FailedException.refused(
                    failure(to), "Invalid 'build.dockerfile': %s.".formatted(e.getReason()), "Name a file.");
        }
    }

    private static Optional<String> find(String key, Destination to) {
        var request = ApiRequest.of(BundleApi.GET_BUILT_IMAGE).query("key", key).query("role", to.role());
        var answer = to.master().send(request);
        return request.read(answer.orFail(failure(to), "Fix the error above and retry."))
                .image();
    }

    private static String run(ObjectNode job, Destination to) throws InterruptedException {
        to.verb()
                .invocation()
                .err()
                .println("Building the image of '%s' in job %s."
                        .formatted(to.definition().id(), job.get("id").asText()));
        var remedy =
                "Fix the error and repeat the command. No workload was changed. 'build.mem' and 'build.timeout' set the limits.";
        var result = to.jobs().run(new JobRunner.Job(job, ImageBuild.RESULT, false, failure(to), remedy));
        return StoredImage.parse(result.strip())
                .orElseThrow(
                        () -> FailedException.refused(failure(to), "Its job returned no image.", "Repeat the command."))
                .name();
    }

    /** Without the record, the next command only builds again. */
    private static void remember(String key, String image, Destination to) {
        var answer = to.master()
                .send(ApiRequest.of(BundleApi.PUT_BUILT_IMAGE)
                        .query("key", key)
                        .query("role", to.role())
                        .with(new BundleApi.BuiltImage(Optional.of(image))));
        if (!answer.ok()) {
            to.verb().warn("Cannot record the build, so the next command repeats it: " + answer.reason());
        }
    }

    private static String failure(Destination to) {
        return "Cannot build the image of '%s'.".formatted(to.definition().id());
    }
}
