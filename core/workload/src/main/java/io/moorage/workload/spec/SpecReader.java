package io.moorage.workload.spec;

import static io.moorage.workload.json.Cursor.NAME_LENGTH_MAX;
import static io.moorage.workload.json.Cursor.VALUE_LENGTH_MAX;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.Internal;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskFiles;
import io.moorage.api.Value.Scalar;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The reader of task specifications. It reads Marathon's syntax; an API overrides the parts that it spells differently.
 * Stored definitions are read with it too, so it must keep accepting what they can contain.
 */
@Internal
public abstract class SpecReader {
    private static final int OUTPUTS_MAX = 64;
    private static final Set<String> BUILT_IN =
            Set.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS, Resources.PORTS);
    private static final Pattern RESOURCE_NAME = Pattern.compile("[^\\s\\p{Cntrl}:;()]+");
    private static final Pattern USER_NAME = Pattern.compile("(?!-)[^\\s\\p{Cntrl}/]*");

    /** Reads the specification of a workload. The result is meaningful only if no problem was reported. */
    public final TaskSpec read(Cursor workload) {
        if (workload.node().get("env") instanceof ObjectNode env) {
            env.remove(""); // Forms leave such a row, and no process could read the variable.
        }
        var sizes = sizes(workload);
        var container = container(workload);
        boolean hasImage = container.filter(given -> !given.image().isEmpty()).isPresent();
        var executor = executor(workload);
        var spec = new TaskSpec(
                        command(workload),
                        env(workload),
                        fetch(workload),
                        user(workload),
                        executor,
                        container,
                        network(workload),
                        new Sizes(sizes.cpus(), sizes.mem(), sizes.disk(), otherResources(workload)),
                        claim(workload),
                        ConstraintReader.read(workload),
                        new SecretReader(workload).read(hasImage, executor.isPresent(), replacesStaleTasks()),
                        Collections.emptySortedMap(),
                        MachineChoice.DEFAULT,
                        TaskOptions.NONE)
                .withMachines(machines(workload))
                .withOptions(options(workload, executor.isPresent())
                        .withPython(readsPython() ? PythonSpec.read(workload, hasImage) : Optional.empty()));
        if (executor.isPresent() && spec.options().python().isPresent()) {
            workload.invalidAt("executor", "Cannot be combined with 'python'.");
        }

        var field = workload.has("networks") ? "networks" : "container";
        if (spec.network().mode() == NetworkSpec.Mode.BRIDGE && spec.image().isEmpty()) {
            workload.invalidAt(field, "A bridge network needs a container with an image.");
        }
        var named = spec.network().named();
        if (named.stream().map(NamedNetwork::name).distinct().count() < named.size()) {
            workload.invalidAt(field, "Must not name a network twice.");
        }
        return launchVariables(workload)
                .map(known -> spec.withFiles(new ConfigFileReader(workload, spec, known, replacesStaleTasks()).read()))
                .orElse(spec);
    }

    protected abstract TaskCommand command(Cursor workload);

    /**
     * Returns a test for the variables that the framework sets at launch, which templates may use. Unless it is present,
     * {@code files} is not read.
     */
    protected Optional<Predicate<String>> launchVariables(Cursor workload) {
        return Optional.empty();
    }

    /** Returns whether the framework replaces tasks that report stale files. If not, {@code "onChange": "restart"} is rejected. */
    protected boolean replacesStaleTasks() {
        return false;
    }

    /** Reads the opt-ins that the framework supports, usually with {@link MachineChoice#read}. By default there are none. */
    protected MachineChoice machines(Cursor workload) {
        return MachineChoice.DEFAULT;
    }

    /** Returns the optional fields that the framework acts on. The others are not read. */
    protected Set<TaskOptions.Field> supportedOptions() {
        return Set.of();
    }

    /**
     * Returns whether the kind has the field {@code workdir}, which becomes the first file to fetch. Masters keep a bundle while
     * the plugin's stored state contains its ID as text.
     */
    protected boolean readsWorkdir() {
        return false;
    }

    /** Returns whether the kind has the field {@code python}. */
    protected boolean readsPython() {
        return false;
    }

    private TaskOptions options(Cursor workload, boolean customExecutor) {
        var supported = supportedOptions();
        return new TaskOptions(
                supported.contains(TaskOptions.Field.OUTPUTS) ? outputs(workload, customExecutor) : List.of(),
                supported.contains(TaskOptions.Field.NOTIFY) ? NotifySpec.read(workload) : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of());
    }

    /**
     * A definition for Chronos may have a list of this name for another purpose, and a missing output would fail its tasks.
     * Only an object with {@code paths} counts there.
     */
    private static List<String> outputs(Cursor workload, boolean customExecutor) {
        List<String> paths = List.of();
        if (workload.dialect() == Dialect.NATIVE) {
            paths = outputs(workload);
        } else if (workload.get("outputs").size() == 1
                && workload.get("outputs").has("paths")) {
            paths = paths(workload.object("outputs").orElseThrow(), "paths");
        }
        if (customExecutor && !paths.isEmpty()) {
            workload.invalidAt("executor", "Cannot be combined with outputs.");
        }
        return paths;
    }

    /** Reads {@code outputs} as distinct, normalized paths. */
    public static List<String> outputs(Cursor workload) {
        return paths(workload, "outputs");
    }

    private static List<String> paths(Cursor workload, String field) {
        var paths = workload.texts(field, OUTPUTS_MAX, NAME_LENGTH_MAX).stream()
                .map(path -> path.replaceAll("^\\./|/$", ""))
                .distinct()
                .toList();
        for (var path : paths) {
            if (!TaskFiles.isValidPath(path) || path.contains("*")) {
                workload.invalidAt(
                        field,
                        "'%s' must be a file or directory inside the sandbox, without '..', backslashes or wildcards.",
                        Cursor.shorten(path));
            }
        }
        return paths;
    }

    /** Reads CPUs, memory and disk. */
    protected Sizes sizes(Cursor workload) {
        return new Sizes(
                workload.number("cpus", 1, 0.001, SpecLimits.CPUS_MAX),
                workload.number("mem", 128, 0, SpecLimits.AMOUNT_MAX),
                workload.number("disk", 0, 0, SpecLimits.AMOUNT_MAX));
    }

    protected RoleClaim claim(Cursor workload) {
        return RoleClaim.of(role(workload).orElse(Role.DEFAULT));
    }

    /** Reads the role, if the workload names one. */
    public static Optional<Role> role(Cursor workload) {
        return workload.text("role", NAME_LENGTH_MAX)
                .map(name -> RoleClaim.readRole(name, problem -> workload.invalidAt("role", "%s", problem)));
    }

    protected Map<String, String> env(Cursor workload) {
        var env = new HashMap<String, String>();
        workload.entries("env", SpecLimits.ENV_MAX).forEach((name, value) -> {
            if (name.contains("=")) {
                workload.invalidAt("env", "The name '%s' must have no equals sign.", Cursor.shorten(name));
            } else if (!value.has("secret")) {
                value.asText(VALUE_LENGTH_MAX).ifPresent(text -> env.put(name, text));
            }
        });
        return env;
    }

    protected List<FetchUri> fetch(Cursor workload) {
        var all = new ArrayList<>(fetchEntries(workload, "destPath"));
        if (readsWorkdir()) {
            SharedFields.workdir(workload).ifPresent(bundle -> {
                all.removeIf(uri -> uri.bundle().isPresent() && uri.outputFile().isEmpty());
                all.addFirst(bundle);
            });
        }
        for (var uri : uris(workload)) {
            if (all.stream().noneMatch(listed -> listed.value().equals(uri.value()))) {
                all.add(uri);
            }
        }
        if (all.size() > SpecLimits.URIS_MAX) {
            workload.invalidAt("uris", "Too many entries together with 'fetch' (limit %d).", SpecLimits.URIS_MAX);
        }
        return all;
    }

    protected Optional<String> user(Cursor workload) {
        return userName(workload, "user");
    }

    protected Optional<ExecutorSpec> executor(Cursor workload) {
        return workload.text("executor", VALUE_LENGTH_MAX)
                .filter(path -> !path.isBlank() && !path.equals("//cmd"))
                .map(ExecutorSpec.WithArguments::new);
    }

    protected Optional<ContainerSpec> container(Cursor workload) {
        return workload.object("container").map(ContainerReader::read);
    }

    protected NetworkSpec network(Cursor workload) {
        return ContainerReader.networks(workload);
    }

    /** Reads {@code fetch}, whose entries name their destination in the given field. */
    protected static List<FetchUri> fetchEntries(Cursor workload, String destinationField) {
        var entries = new ArrayList<FetchUri>();
        for (var entry : workload.objects("fetch", SpecLimits.URIS_MAX)) {
            var uri = entry.requiredText("uri", VALUE_LENGTH_MAX);
            if (!uri.isBlank()) {
                entries.add(new FetchUri(
                        uri,
                        entry.bool("executable", false),
                        entry.bool("extract", true),
                        entry.text(destinationField, VALUE_LENGTH_MAX).filter(path -> !path.isEmpty()),
                        entry.get("cache")
                                .asBoolean())); // A stored engine can have any value, and restarts if it changes.
                entry.rejectUnknown();
            }
        }
        return entries;
    }

    protected static List<FetchUri> uris(Cursor workload) {
        var uris = workload.texts("uris", SpecLimits.URIS_MAX, VALUE_LENGTH_MAX);
        if (uris.stream().anyMatch(String::isBlank)) {
            workload.invalidAt("uris", "Must not contain an empty URI.");
            return List.of();
        }
        return uris.stream().map(FetchUri::of).toList();
    }

    protected static Optional<String> userName(Cursor workload, String field) {
        var user = workload.text(field, NAME_LENGTH_MAX).filter(name -> !name.isEmpty());
        if (user.isPresent() && !USER_NAME.matcher(user.get()).matches()) {
            workload.invalidAt(field, "Must be a user name without spaces, slashes or a leading dash.");
        }
        return user;
    }

    private static Scalar gpus(Cursor workload) {
        double gpus = workload.number("gpus", 0, 0, SpecLimits.GPUS_MAX);
        if (gpus != Math.rint(gpus) && (gpus < 0.001 || gpus > 1)) {
            workload.invalidAt("gpus", "Must be a whole number, or a share of one GPU from 0.001 to 1.");
            return new Scalar(0);
        }
        return Scalar.of(gpus);
    }

    static SortedMap<String, Scalar> otherResources(Cursor workload) {
        var amounts = new TreeMap<String, Scalar>();
        amounts.put(Resources.GPUS, gpus(workload));
        workload.entries("resources", SpecLimits.RESOURCES_MAX).forEach((name, value) -> {
            double amount = value.asAmount(SpecLimits.AMOUNT_MAX).orElse(0.0);
            if (BUILT_IN.contains(name)) {
                value.invalid("Must not be in 'resources', which is only for custom resources.");
            } else if (!RESOURCE_NAME.matcher(name).matches()) {
                value.invalid("Must be a resource name without spaces, colons, semicolons or parentheses.");
            } else if (amount > 0 && amount < 0.001) {
                value.invalid("Must be 0 or at least 0.001.");
            } else {
                amounts.put(name, Scalar.of(amount));
            }
        });
        return amounts;
    }
}
