package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.Internal;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields that mean the same in every kind: {@code command}, {@code image}, {@code env} and {@code workdir}. Each method returns
 * a copy of a definition in the older spelling that its framework reads and stores. If both spellings are there, the older one wins.
 */
@Internal
public final class SharedFields {
    public static final String WORKDIR = "workdir";
    public static final String IMAGE = "image";

    private SharedFields() {}

    /** Reads {@code workdir}, which is the ID of a bundle. */
    public static Optional<FetchUri> workdir(Cursor definition) {
        var given = definition.text(WORKDIR, Cursor.VALUE_LENGTH_MAX);
        if (given.filter(text -> !BundleManifest.isId(text)).isPresent()) {
            definition.invalidAt(
                    WORKDIR,
                    "Must be the ID of an uploaded bundle. 'moor run' uploads a local directory and sends its ID.");
        }
        return given.filter(BundleManifest::isId).map(FetchUri::ofBundle);
    }

    /**
     * Reports the invalid values that a conversion would hide: a {@code workdir} of the definition or of one of its
     * containers, and {@code env}.
     */
    public static void validate(Cursor definition) {
        var unused = workdir(definition);
        for (var container : definition.node().path("containers")) {
            if (container.hasNonNull(WORKDIR)
                    && !BundleManifest.isId(container.get(WORKDIR).asText())) {
                definition.invalidAt("containers", "A 'workdir' must be the ID of an uploaded bundle.");
            }
        }
        if (definition.has("env") && !definition.get("env").isObject()) {
            definition.invalidAt("env", "Must be an object with the value of each variable.");
        }
    }

    /** Returns the first problem that {@link #validate} finds, as a message. */
    public static Optional<String> problem(ObjectNode definition) {
        var problems = new Problems(Dialect.NATIVE);
        validate(new Cursor(definition, problems));
        return problems.all().stream()
                .findFirst()
                .map(problem -> "Field '%s': %s".formatted(problem.path().replaceFirst("^/", ""), problem.message()));
    }

    /**
     * Converts a service to Marathon's syntax.
     *
     * @param stored the app whose omitted fields keep their values, or a missing node
     */
    public static ObjectNode toMarathon(ObjectNode service, JsonNode stored) {
        var app = service.deepCopy();
        var command = app.remove("command");
        if (command != null && !app.has("cmd") && !app.has("args")) {
            app.set("cmd", command);
        }
        var image = app.remove(IMAGE);
        if (image != null && !image.isNull() && !app.at("/container/docker").has(IMAGE)) {
            if (!app.has("container") && stored.path("container").isObject()) {
                app.set("container", stored.get("container").deepCopy());
                if (!stored.at("/container/docker").has(IMAGE)) {
                    app.withObject("/container").put("type", "DOCKER");
                }
            }
            container(app)
                    .ifPresent(container -> child(container, "docker").ifPresent(docker -> docker.set(IMAGE, image)));
        }
        if (!app.has("fetch") && !app.has("uris") && app.has(WORKDIR) && stored.has("fetch")) {
            app.set("fetch", stored.get("fetch").deepCopy());
        } else if (!app.has(WORKDIR) && (app.has("fetch") || app.has("uris"))) {
            workdirOf(app.path("fetch"))
                    .or(() -> workdirOf(stored.path("fetch")))
                    .ifPresent(id -> app.put(WORKDIR, id));
        }
        moveWorkdir(app.remove(WORKDIR), app, "fetch");
        return app;
    }

    /** Converts a pod, whose {@code workdir} goes to every container that has none. */
    public static ObjectNode toMarathonPod(ObjectNode given) {
        var pod = given.deepCopy();
        var shared = pod.remove(WORKDIR);
        for (var element : pod.path("containers")) {
            if (element instanceof ObjectNode container) {
                moveWorkdir(container.has(WORKDIR) ? container.remove(WORKDIR) : shared, container, "artifacts");
            }
        }
        return pod;
    }

    /** Converts a cron job to Chronos' syntax. Its {@code id} is its name. */
    public static ObjectNode toChronos(ObjectNode given) {
        var job = given.deepCopy();
        if (!job.has("name") && job.has("id")) {
            job.set("name", job.remove("id"));
        }
        var image = job.remove(IMAGE);
        if (image != null && !image.isNull()) {
            container(job).ifPresent(container -> container.putIfAbsent(IMAGE, image));
        }
        if (job.get("container") instanceof ObjectNode container
                && container.has("volumes")
                && !container.has(IMAGE)
                && !container.has("type")) {
            container.put("type", "MESOS"); // As in a service; Chronos would require an image.
        }
        if (job.remove("env") instanceof ObjectNode env) {
            list(job, "environmentVariables").ifPresent(variables -> addVariables(env, variables));
        }
        if (job.hasNonNull(WORKDIR) && job.path("fetch").isEmpty() && job.remove("uris") instanceof ArrayNode uris) {
            var fetch = job.putArray("fetch"); // Chronos accepts only one of the two lists.
            uris.forEach(uri -> fetch.addObject().set("uri", uri));
        }
        moveWorkdir(job.remove(WORKDIR), job, "fetch");
        return job;
    }

    /** Converts a batch job to the spelling in which it is stored. */
    public static ObjectNode toBatch(ObjectNode given) {
        var job = given.deepCopy();
        var image = job.remove(IMAGE);
        if (image != null && !image.isNull()) {
            container(job)
                    .flatMap(container -> child(container, "docker"))
                    .ifPresent(docker -> docker.set(IMAGE, image));
        }
        moveWorkdir(job.remove(WORKDIR), job, "fetch");
        return job;
    }

    private static void addVariables(ObjectNode env, ArrayNode variables) {
        var named = variables.findValuesAsText("name");
        env.forEachEntry((name, value) -> {
            if (!named.contains(name)) {
                var variable = variables.addObject().put("name", name);
                variable.set(
                        value.has("secret") ? "secret" : "value", value.has("secret") ? value.get("secret") : value);
            }
        });
    }

    /** Makes the bundle the first file to fetch, in place of an earlier one. The value null removes it. */
    private static void moveWorkdir(@Nullable JsonNode workdir, ObjectNode definition, String field) {
        if (workdir != null) {
            list(definition, field).ifPresent(fetch -> {
                fetch.removeIf(entry -> bundleOf(entry).isPresent());
                if (!workdir.isNull()) {
                    fetch.insertObject(0)
                            .put("uri", FetchUri.ofBundle(workdir.asText()).value());
                }
            });
        }
    }

    private static Optional<String> workdirOf(JsonNode fetch) {
        return fetch.valueStream().flatMap(entry -> bundleOf(entry).stream()).findFirst();
    }

    private static Optional<String> bundleOf(JsonNode entry) {
        return Optional.of(entry.path("uri").asText())
                .filter(uri -> !uri.isBlank() && !entry.hasNonNull("destPath") && !entry.hasNonNull("output_file"))
                .flatMap(uri -> FetchUri.of(uri).bundle());
    }

    private static Optional<ObjectNode> container(ObjectNode definition) {
        var container = child(definition, "container");
        container.filter(given -> !given.has("type")).ifPresent(given -> given.put("type", "DOCKER"));
        return container;
    }

    /** Returns the object, which is created if it is absent. A value of another type is left for the framework to reject. */
    private static Optional<ObjectNode> child(ObjectNode parent, String name) {
        return !parent.hasNonNull(name) || parent.get(name).isObject()
                ? Optional.of(parent.withObjectProperty(name))
                : Optional.empty();
    }

    private static Optional<ArrayNode> list(ObjectNode parent, String name) {
        return !parent.hasNonNull(name) || parent.get(name).isArray()
                ? Optional.of(parent.withArrayProperty(name))
                : Optional.empty();
    }

    /** Returns a copy of every field but {@code kind}. They count as read, because the importer decides about unknown ones. */
    public static ObjectNode takeAll(Cursor definition) {
        var fields = JsonText.object();
        definition
                .node()
                .fieldNames()
                .forEachRemaining(name -> fields.set(name, definition.get(name).deepCopy()));
        return fields.without("kind");
    }
}
