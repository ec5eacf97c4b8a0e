package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.workdir.Git;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workdir.Selection;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.prepare.PythonInputs;
import io.moorage.workload.prepare.PythonJobs;
import io.moorage.workload.spec.PythonSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Resolves {@code python.requirements} in the cluster, installs the result once as a trial, and adds its lock to the definition.
 * A workload whose requirements are unchanged keeps its lock.
 */
final class PythonLocks implements Preparation {
    private static final String REQUIREMENTS = "requirements";
    private static final String SOURCE = "source";
    private static final String LOCK = "lock";

    private final Map<PythonInputs, String> resolved = new HashMap<>();

    /** The fields that name an uploaded source, by directory, file and role. */
    private final Map<List<String>, ObjectNode> sources = new HashMap<>();

    private final VariableFiles variableFiles;
    private final Optional<RecentLocks> recent;

    PythonLocks(VariableFiles variableFiles, Optional<RecentLocks> recent) {
        this.variableFiles = variableFiles;
        this.recent = recent;
    }

    @Override
    public Definition.Trait trait() {
        return Definition.Trait.LOCKS_PYTHON;
    }

    @Override
    public boolean appliesTo(ObjectNode task) {
        return PythonInputs.needsLock(task.path(PythonSpec.NAME));
    }

    @Override
    public void stub(ObjectNode task) {
        expand(task).put(LOCK, PLACEHOLDER);
    }

    @Override
    public void prepare(ObjectNode task, Destination to) throws InterruptedException {
        var given = PythonInputs.of(task.get(PythonSpec.NAME)).requirements();
        var file = to.path(task, PythonSpec.NAME, given);
        var python = expand(task);
        try {
            var source = PythonSource.read(to.path(task, PythonSpec.NAME, "."), file);
            python.put(SOURCE, bundle(source, to));
            var inputs = PythonInputs.of(python);
            var stored = stored(to);
            stored.forEach(earlier -> resolved.putIfAbsent(
                    PythonInputs.of(earlier), earlier.path(LOCK).asText()));
            if (!resolved.containsKey(inputs) && !to.dryRun()) {
                var earlierLock = stored.stream()
                        .filter(earlier ->
                                PythonInputs.of(earlier).requirements().equals(given))
                        .map(earlier -> earlier.path(LOCK).asText())
                        .findFirst();
                resolved.put(inputs, resolve(task, source, earlierLock, to));
            }
            python.put(LOCK, resolved.getOrDefault(inputs, PLACEHOLDER));
        } catch (IOException e) {
            throw unreadable(given, e);
        }
    }

    @Override
    public void preparePart(ObjectNode task, Destination to) {
        var given = PythonInputs.of(task.get(PythonSpec.NAME)).requirements();
        var file = to.path(task, PythonSpec.NAME, given);
        var base = to.path(task, PythonSpec.NAME, ".");
        expand(task).setAll(sources.computeIfAbsent(List.of(base.toString(), file.toString(), to.role()), any -> {
            try {
                var source = PythonSource.read(base, file);
                ProjectVersions.ignoredLock(source.root().resolve(source.entry()))
                        .ifPresent(to.verb()::warn);
                if (!expand(task).has("version")) {
                    statedPython(source)
                            .ifPresent(python -> to.verb()
                                    .warn(
                                            "'%s' asks for Python %s, but the agents choose. To require that version, set 'python.version'."
                                                    .formatted(python.file(), python.version())));
                }
                return Json.object()
                        .put(SOURCE, bundle(source, to))
                        .put("entry", source.entry())
                        .put("directory", source.directory());
            } catch (IOException e) {
                throw unreadable(given, e);
            }
        }));
    }

    private static FailedException unreadable(String given, IOException e) {
        return FailedException.refused(
                "Cannot read the Python requirements '%s'.".formatted(given),
                String.valueOf(e.getMessage()),
                "Name a requirements file, pyproject.toml, uv.lock, or script with inline metadata.");
    }

    private String resolve(ObjectNode task, PythonSource source, Optional<String> earlierLock, Destination to)
            throws IOException, InterruptedException {
        var python = expand(task).deepCopy();
        var file = python.get(REQUIREMENTS).asText();
        var jobs = jobs(task, to);
        // The job has the role, the files and the variables. A cluster can have its own mirror.
        var inputs = to.master().address() + " "
                + jobs.resolve("resolve", python, source.entry(), source.directory(), Optional.empty());
        var known = recent.flatMap(locks -> locks.find(inputs));
        if (known.isPresent()) {
            to.verb().note("Using the Python packages that were resolved for %s within the last day.".formatted(file));
            return lockBundle(known.get(), to);
        }
        var remedy = "Fix the error above and retry. The workload was not changed.";
        to.verb().note("Resolving the Python requirements in %s.".formatted(file));
        ProjectVersions.ignoredLock(source.root().resolve(source.entry())).ifPresent(to.verb()::warn);
        var text = to.jobs()
                .run(new JobRunner.Job(
                        jobs.resolve(jobId("resolve"), python, source.entry(), source.directory(), earlierLock),
                        PythonJobs.LOCK,
                        false,
                        "Cannot resolve the Python requirements in '%s'.".formatted(file),
                        remedy));
        var lock = lockBundle(text, to);
        var version = to.jobs()
                .run(new JobRunner.Job(
                        jobs.install(jobId("install"), python.put(LOCK, lock)),
                        PythonJobs.INSTALLED,
                        false,
                        "Cannot install the Python requirements in '%s'.".formatted(file),
                        remedy));
        to.verb().note("Installed the packages for %s.".formatted(version.strip()));
        if (!python.has("version")) {
            warnOfOtherPython(source, version.strip(), to);
        }
        recent.ifPresent(locks -> locks.put(inputs, text));
        return lock;
    }

    private static String lockBundle(String text, Destination to) throws IOException {
        return bundle(Map.of(PythonJobs.LOCK, text.getBytes(StandardCharsets.UTF_8)), to);
    }

    private static PythonJobs jobs(ObjectNode task, Destination to) {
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

    private static String jobId(String step) {
        return "python-%s-%.8s".formatted(step, UUID.randomUUID());
    }

    private static Optional<ProjectVersions.Python> statedPython(PythonSource source) throws IOException {
        var beside =
                ProjectVersions.python(source.root().resolve(source.entry()).resolveSibling(""));
        return beside.isPresent()
                ? beside
                : ProjectVersions.python(source.root().resolve(source.directory()));
    }

    private static void warnOfOtherPython(PythonSource source, String installed, Destination to) throws IOException {
        statedPython(source)
                .filter(python -> python.minor().stream().noneMatch(minor -> installed.contains(" " + minor + ".")))
                .ifPresent(python -> to.verb()
                        .warn(
                                "'%s' asks for Python %s, but the agent chose %s. To require a version, set 'python.version' or --python-version."
                                        .formatted(python.file(), python.version(), installed)));
    }

    private Selection selection(PythonSource source, Destination to) throws IOException {
        var git = new Git(to.verb().invocation().environment(), to.verb()::warn);
        return new Selection(
                source.root(),
                source.paths(),
                ProjectVersions.fromGit(source, git),
                variableFiles.omitFrom(source.root(), ".moorignore", to.verb()));
    }

    /** Returns the resolved environments of the workload as it is stored, if it is in the same role. */
    private static List<JsonNode> stored(Destination to) {
        var json = to.stored();
        var role = json.path("role");
        return json.findValues(PythonSpec.NAME).stream()
                .filter(python ->
                        python.has(LOCK) && role.asText(Role.DEFAULT.value()).equals(to.role()))
                .toList();
    }

    private static ObjectNode expand(ObjectNode task) {
        if (task.get(PythonSpec.NAME).isTextual()) {
            task.set(PythonSpec.NAME, Json.object().set(REQUIREMENTS, task.get(PythonSpec.NAME)));
        }
        return task.withObjectProperty(PythonSpec.NAME);
    }

    private String bundle(PythonSource source, Destination to) throws IOException {
        return source.files().isEmpty() ? bundle(selection(source, to), to) : bundle(source.files(), to);
    }

    private static String bundle(Selection selection, Destination to) {
        var bundle = new LocalBundle(to.verb(), to.master(), selection);
        return to.dryRun() ? bundle.id(to.role()) : bundle.upload(to.role());
    }

    private static String bundle(Map<String, byte[]> files, Destination to) throws IOException {
        var directory = Files.createTempDirectory("moor-python");
        try {
            // The user's global ignore file must not apply.
            Files.writeString(directory.resolve(".moorignore"), "!*\n");
            for (var file : files.entrySet()) {
                var path = directory.resolve(file.getKey());
                Files.createDirectories(path.resolveSibling(""));
                Files.write(path, file.getValue());
            }
            return bundle(new Selection(directory, List.of(""), Map.of()), to);
        } finally {
            try (var paths = Files.walk(directory)) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
