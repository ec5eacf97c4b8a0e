package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.Internal;
import io.moorage.api.SecretRules;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The field {@code build}. A client replaces it with the image that a job with {@link #ONLY} has built, so no other workload is
 * stored with it.
 */
@Internal
public final class BuildField {
    private static final int ARGS_MAX = 100;
    private static final int ARG_LENGTH_MAX = 16 * 1024;
    private static final int SECRETS_MAX = 32;

    /** The fields of {@code build} that the client turns into those of its job. */
    public static final List<String> LIMITS = List.of("cpus", "mem", "timeout");

    public static final Field FIELD = Field.object(
                    "build",
                    "Builds the image on the cluster from a local directory with a Dockerfile. 'image' then has no name.",
                    Field.text(
                                    "context",
                                    "The directory, relative to the definition's file. Its .dockerignore applies.")
                            .byDefault("."),
                    Field.text("dockerfile", "The Dockerfile, relative to the directory.")
                            .byDefault("Dockerfile"),
                    Field.text("target", "The stage to build, instead of the last."),
                    Field.text(
                                    "args",
                                    ARG_LENGTH_MAX,
                                    "The values of ARG instructions, which the image's history shows.")
                            .map("NAME", ARGS_MAX),
                    Field.text("secrets", "The names of stored secrets, by the ID in RUN --mount=type=secret,id=ID.")
                            .map("ID", SECRETS_MAX),
                    Field.text(
                            "login",
                            "The name of a secret with the registry logins for FROM, as a Docker config.json."),
                    Field.number(
                            "cpus", 0.001, SpecLimits.CPUS_MAX, "The CPUs that the build reserves; 0.5 if omitted."),
                    Field.size("mem", 32, "The memory limit of the build; 1GiB if omitted."),
                    Field.duration("timeout", 1, "The time limit of the build; 30m if omitted."))
            .shortFor("context");

    /** For a kind whose tasks exit. */
    public static final Field ONLY = Field.flag(
            "buildOnly",
            "Whether the job only builds. 'build.context' is then the ID of a bundle, and the output file 'image' has the image's name.");

    private static final List<String> CONFLICTS = List.of(
            "image",
            "command",
            "workdir",
            "python",
            "models",
            "env",
            "files",
            "secrets",
            "fetch",
            "volumes",
            "token",
            "outputs",
            "array",
            "matrix",
            "tasks",
            "schedule",
            "parameters");

    private BuildField() {}

    /** Reports the errors in {@code build} that do not depend on where its context is. */
    public static void validate(Values build) {
        var names = Map.of(
                "target", build.optionalText("target").stream(),
                "args", build.textByName("args").keySet().stream(),
                "secrets", build.textByName("secrets").keySet().stream());
        new TreeMap<>(names)
                .forEach((field, all) -> all.filter(name -> !ImageBuild.isName(name))
                        .forEach(name -> build.invalid(
                                field,
                                "The name '%s' must have only letters, digits, '_', '.' and '-'.",
                                Cursor.shorten(name))));
        secretFiles(build).values().stream()
                .flatMap(name -> SecretRules.referenceProblem(name).stream())
                .forEach(problem -> build.invalid("", "%s", problem));
    }

    /** Returns the specification of the build that a task's fields ask for, or else the given one. */
    static TaskSpec apply(Values task, TaskSpec spec) {
        var given = task.object(FIELD.name());
        if (!task.flag(ONLY.name())) {
            given.ifPresent(
                    build -> build.invalid(
                            "",
                            "Must be replaced with 'image'. 'moor run' does that; through the API, run a job with 'buildOnly' first."));
            return spec;
        }
        if (given.isEmpty()) {
            task.invalid(ONLY.name(), "Needs 'build'.");
            return spec;
        }
        var build = given.get();
        validate(build);
        Stream.concat(
                        CONFLICTS.stream().filter(task::has),
                        Stream.of("gang", "reuse").filter(task::flag))
                .forEach(name -> task.invalid(name, "Cannot be combined with 'buildOnly'."));
        if (!spec.network().named().isEmpty()) {
            task.invalid("network", "A build has a private network, and cannot join another.");
        }
        LIMITS.stream()
                .filter(build::has)
                .forEach(name -> build.invalid(name, "With 'buildOnly', set the job's '%s'.", name));
        if (!BundleManifest.isId(build.text("context"))) {
            build.invalid("context", "Must be the ID of an uploaded bundle.");
        }
        try {
            return task.isValid() ? building(spec, build) : spec;
        } catch (IllegalArgumentException invalid) {
            build.invalid("dockerfile", "%s", String.valueOf(invalid.getMessage()));
            return spec;
        }
    }

    private static TaskSpec building(TaskSpec spec, Values build) {
        var command = new ImageBuild(build.text("dockerfile"), build.optionalText("target"), build.textByName("args"));
        var files = secretFiles(build);
        var options = spec.options();
        return new TaskSpec(
                new TaskCommand("", false, command.argv()),
                spec.env(),
                List.of(context(build.text("context"))),
                spec.user(),
                spec.executor(),
                spec.container(),
                spec.network(),
                spec.sizes(),
                spec.claim(),
                spec.constraints(),
                new SecretSpec(
                        files.values().stream().distinct().collect(Collectors.toMap(name -> name, name -> name)),
                        Map.of(),
                        files,
                        Optional.empty(),
                        Map.of()),
                spec.files(),
                spec.machines(),
                new TaskOptions(
                        List.of(ImageBuild.RESULT),
                        options.notifications(),
                        options.stopTimeout(),
                        options.origin(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        List.of()));
    }

    private static FetchUri context(String bundleId) {
        return new FetchUri(FetchUri.ofBundle(bundleId).value(), false, true, Optional.of(ImageBuild.CONTEXT));
    }

    private static Map<String, String> secretFiles(Values build) {
        var files = new HashMap<String, String>();
        build.textByName("secrets").forEach((id, name) -> files.put(ImageBuild.SECRETS + id, name));
        build.optionalText("login").ifPresent(name -> files.put(ImageBuild.LOGIN, name));
        return files;
    }

    /** Returns whether the tasks of a specification build an image. */
    public static boolean isBuild(TaskSpec spec) {
        return command(spec).isPresent();
    }

    private static Optional<ImageBuild> command(TaskSpec spec) {
        return spec.fetch().isEmpty()
                        || spec.command().usesShell()
                        || spec.image().isPresent()
                ? Optional.empty()
                : ImageBuild.parse(spec.command().argv());
    }

    /** Replaces the written fields that {@link #apply} has derived from {@code build}. */
    static void write(ObjectNode task, TaskSpec spec) {
        var command = command(spec);
        var bundle = spec.fetch().stream().findFirst().flatMap(FetchUri::bundle);
        if (command.isEmpty() || bundle.isEmpty() || !spec.fetch().equals(List.of(context(bundle.get())))) {
            return;
        }
        var files = task.path("files");
        task.remove(List.of("command", "fetch", "files", "outputs"));
        var build = task.put(ONLY.name(), true)
                .putObject(FIELD.name())
                .put("context", bundle.get())
                .put("dockerfile", command.get().dockerfile());
        command.get().target().ifPresent(target -> build.put("target", target));
        command.get()
                .args()
                .forEach((name, value) -> build.withObjectProperty("args").put(name, value));
        files.forEachEntry((path, file) -> {
            if (path.startsWith(ImageBuild.SECRETS)) {
                build.withObjectProperty("secrets")
                        .set(path.substring(ImageBuild.SECRETS.length()), file.get("secret"));
            } else if (path.equals(ImageBuild.LOGIN)) {
                build.set("login", file.get("secret"));
            }
        });
    }
}
