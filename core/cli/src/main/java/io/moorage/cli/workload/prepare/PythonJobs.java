package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.PythonEnvironment;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.PythonSpec;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the two jobs that prepare a task's Python environment. They have its user, placement, variables and files,
 * because those decide which Python and which package indexes they can use.
 *
 * @param definition in the format {@code moorage: 1}
 */
record PythonJobs(ObjectNode definition, ObjectNode task, String role) {
    static final String LOCK = "pylock.toml";
    static final String INSTALLED = "installed";

    private static final String RESOLVE_MEM = "512MiB";
    private static final String PARTS_MEM = "1GiB";
    private static final List<String> PLACEMENT =
            List.of("user", "constraints", "interruptible", "remoteRegions", "spanRegions");

    /** Other expressions may need the ports or variables of the workload itself. */
    private static final Pattern OTHER_EXPRESSION = Pattern.compile("\\{\\{(?!\\s*secret\\s)");

    static PythonJobs of(ObjectNode task, Destination to) {
        var given = to.definition();
        var probe = given.json().deepCopy();
        Preparations.stub(probe);
        var translated = given.notation().translate(to.master(), given, probe);
        if (translated.isEmpty()) {
            return new PythonJobs(given.json(), task, to.role());
        }
        var converted = translated.get();
        var requirements = task.at("/python/requirements");
        var user = Definition.tasks(converted).stream()
                .filter(one -> one.at("/python/requirements").equals(requirements))
                .findFirst();
        return new PythonJobs(converted, user.orElse(converted), to.role());
    }

    /** The job writes {@link #LOCK}. It keeps the versions of an earlier lock if only the code of local packages has changed. */
    ObjectNode resolve(ObjectNode python, PythonSource source, Optional<String> earlierLock) {
        var version = python.path("version").asText("");
        var words = Stream.concat(Stream.of(source.entry()), extras(python).stream())
                .map(PythonJobs::quoted)
                .collect(Collectors.joining(" "));
        var job = job(
                "resolve",
                "MOORAGE_PYTHON_VERSION=%s MOORAGE_PYTHON_DIRECTORY=%s exec \"$MOORAGE_PYTHON_TOOL\" resolve %s"
                        .formatted(quoted(version), quoted(source.directory()), words));
        job.set(PythonSpec.NAME, python.deepCopy().retain("version"));
        fetch(job, python.get("source").asText(), "source");
        earlierLock.ifPresent(id -> fetch(job, id, "lock"));
        return job.put("mem", RESOLVE_MEM);
    }

    /** The job installs the environment as a task would, and writes {@link #INSTALLED}. */
    ObjectNode install(ObjectNode python) {
        var job = job("install", "python --version >" + INSTALLED);
        job.set(PythonSpec.NAME, python);
        job.withObjectProperty("env").put(PythonEnvironment.TRIAL_VARIABLE, "true");
        boolean hasParts = task.equals(definition) && (Definition.tasks(task).size() > 1 || task.has("template"));
        field("mem").ifPresent(mem -> job.set("mem", mem));
        return hasParts && !job.has("mem") ? job.put("mem", PARTS_MEM) : job;
    }

    static List<String> extras(JsonNode python) {
        var extras = python.path("extras");
        return extras.isTextual() ? List.of(extras.asText()) : Json.texts(extras);
    }

    private ObjectNode job(String step, String command) {
        var id = "python-%s-%s".formatted(step, UUID.randomUUID().toString().substring(0, 8));
        var job = BundledFields.job().begin(id).put("forgetAfter", "1h");
        copyEntries("volumes", job, volume -> volume.path("host").asText().startsWith("/"));
        field("network").filter(JsonNode::isArray).ifPresent(names -> job.set("network", names));
        PLACEMENT.forEach(name -> field(name).ifPresent(value -> job.set(name, value)));
        copyEntries("env", job, variable -> true);
        copyEntries(
                "files",
                job,
                file -> !file.has("onChange")
                        && !OTHER_EXPRESSION.matcher(file.toString()).find());
        return job.put("role", role).put("command", command).put("cpus", 0.1);
    }

    private Optional<JsonNode> field(String name) {
        return Stream.of(task, definition)
                .filter(holder -> holder.hasNonNull(name))
                .map(holder -> holder.get(name))
                .findFirst();
    }

    private void copyEntries(String name, ObjectNode job, Predicate<JsonNode> wanted) {
        for (var holder : List.of(definition, task)) {
            holder.path(name).forEachEntry((key, value) -> {
                if (wanted.test(value)) {
                    job.withObjectProperty(name).set(key, value);
                }
            });
        }
    }

    private static void fetch(ObjectNode job, String bundle, String directory) {
        job.withArrayProperty("fetch")
                .addObject()
                .put("url", FetchUri.ofBundle(bundle).value())
                .put("path", directory);
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
