package io.moorage.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.Internal;
import io.moorage.api.PythonEnvironment;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.PythonSpec;
import java.util.List;
import java.util.Optional;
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
@Internal
public record PythonJobs(ObjectNode definition, ObjectNode task, String role) {
    public static final String LOCK = "pylock.toml";
    public static final String INSTALLED = "installed";

    private static final String RESOLVE_MEM = "512MiB";
    private static final String PARTS_MEM = "1GiB";
    private static final List<String> PLACEMENT =
            List.of("user", "constraints", "interruptible", "remoteRegions", "spanRegions");

    /** Other expressions may need the ports or variables of the workload itself. */
    private static final Pattern OTHER_EXPRESSION = Pattern.compile("\\{\\{(?!\\s*secret\\s)");

    /**
     * The job writes {@link #LOCK}. It keeps the versions of an earlier lock if only the code of local packages has changed.
     *
     * @param entry the requirements' path in the source bundle
     * @param directory the path in that bundle to which the paths in the requirements are relative
     */
    public ObjectNode resolve(
            String id, ObjectNode python, String entry, String directory, Optional<String> earlierLock) {
        var inputs = PythonInputs.of(python);
        var words = Stream.concat(Stream.of(entry), inputs.extras().stream())
                .map(PythonJobs::quoted)
                .collect(Collectors.joining(" "));
        var job = job(
                id,
                "MOORAGE_PYTHON_VERSION=%s MOORAGE_PYTHON_DIRECTORY=%s exec \"$MOORAGE_PYTHON_TOOL\" resolve %s"
                        .formatted(quoted(inputs.version()), quoted(directory), words));
        job.set(PythonSpec.NAME, python.deepCopy().retain("version"));
        fetch(job, inputs.source(), "source");
        earlierLock.ifPresent(lock -> fetch(job, lock, "lock"));
        return job.put("mem", RESOLVE_MEM);
    }

    /** The job installs the environment as a task would, and writes {@link #INSTALLED}. */
    public ObjectNode install(String id, ObjectNode python) {
        var job = job(id, "python --version >" + INSTALLED);
        job.set(PythonSpec.NAME, python);
        job.withObjectProperty("env").put(PythonEnvironment.TRIAL_VARIABLE, "true");
        boolean hasParts = task.equals(definition) && (PreparedTasks.of(task).size() > 1 || task.has("template"));
        field("mem").ifPresent(mem -> job.set("mem", mem));
        return hasParts && !job.has("mem") ? job.put("mem", PARTS_MEM) : job;
    }

    private ObjectNode job(String id, String command) {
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
