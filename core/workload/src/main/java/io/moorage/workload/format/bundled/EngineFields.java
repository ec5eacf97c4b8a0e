package io.moorage.workload.format.bundled;

import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Layers;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.spec.TaskFields;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The fields of engines. A component's fields can be in four layers: the template, its component, the definition, and its component. */
final class EngineFields {
    private static final int ENTRIES_MAX = 32;
    private static final int TASKS_MAX = 2000;
    private static final int PORTS_MAX = 1024;
    private static final int PROPERTIES_MAX = 1024;

    private static final List<Field> SCALING = List.of(
            Field.integer(
                            "instances",
                            0,
                            TASKS_MAX,
                            "A fixed number of instances. Outside 'components', it applies only to scalable components.")
                    .byDefault(1)
                    .formerly("count", "replicas"),
            Field.object(
                            "scale",
                            "Instead of 'instances', a range in which the engine adds the workers that its jobs need.",
                            Field.integer(
                                            "min",
                                            0,
                                            TASKS_MAX,
                                            "The instances that always run; 'moor scale' sets it. If omitted, it is the template's number.")
                                    .formerly("count"),
                            Field.integer("max", 0, 100, "The most instances.").required())
                    .formerly("max", "maxReplicas"),
            Field.flag("handOver", "Whether added workers leave when other work waits for resources.")
                    .byDefault(true),
            time("handOverTimeout", "10m", "How long an added worker may take to leave for other work.")
                    .formerly("handOverSeconds"),
            time("drainTimeout", "1d", "How long a scale-down waits for the hook 'stop'.")
                    .formerly("stopSeconds"),
            Field.flag(
                    "revocable",
                    "Whether workers run on idle resources, from which they can be evicted. Outside 'components', it applies only to scalable components without a volume."),
            TaskFields.REMOTE_REGIONS,
            TaskFields.SPAN_REGIONS);

    private static final List<Field> PROGRAM = List.of(
            Field.text("version", 64, "The version of the engine that each host installs once."),
            Field.text("home", 4096, "The directory of an existing installation, instead of 'version'."),
            Field.text(
                    "javaHome", 4096, "The directory of the Java to use. If omitted, a supported one is searched for."),
            Field.text(
                            "config",
                            "The engine's own files by path in the sandbox: properties, which are written as XML, YAML or Java properties according to the extension, or text, which is executable if it starts with '#!'. {{NAME}} is replaced by a variable.")
                    .or(Field.text("config", "").map("KEY", PROPERTIES_MAX))
                    .map("PATH", 2 * ENTRIES_MAX),
            Field.text("command", "The shell command that runs the engine in the foreground.")
                    .formerly("cmd"),
            Field.object(
                            "volumes",
                            "Directories to mount, by path. A relative path is in the sandbox.",
                            Field.merge(
                                    TaskFields.VOLUME,
                                    Field.size(
                                            "size",
                                            1,
                                            "Creates the named volume, or lets it grow. Without a name, each instance gets its own, which must have the path 'data'. It is kept until 'moor rm --purge', and can have 'snapshots' and 'recover'.")))
                    .map("PATH", SpecLimits.VOLUMES_MAX)
                    .formerly("volume"),
            Field.choice("network", List.of("host"), "Engines always use the agent's network.")
                    .byDefault("host"),
            time("readyTimeout", "10m", "How long an instance may take to become ready.")
                    .formerly("readySeconds"));

    /** What mostly authors of templates set. */
    private static final List<Field> STRUCTURE = List.of(
            Field.flag("scalable", "Whether the component can have other than one instance."),
            names("after", "The components that must be ready first."),
            names("uses", "The components that only need an address first."),
            Field.integer("ports", 1, PORTS_MAX, "The number of ports under each name.")
                    .map("NAME", ENTRIES_MAX),
            Field.text(
                    "demandFrom",
                    Cursor.NAME_LENGTH_MAX,
                    "The component whose monitor prints how many instances are needed."),
            Field.flag(
                            "workerSizes",
                            "Whether a component that reports demand gets the sizes of its workers as variables.")
                    .byDefault(true),
            Field.flag(
                    "separateDemands",
                    "Whether the monitor reports a demand for each component, instead of one for all."),
            Field.text(
                            "generatedSecrets",
                            Cursor.NAME_LENGTH_MAX,
                            "Names of files with a random secret, shared by the components that list them.")
                    .list(8),
            Field.integer("java", 0, 999, "The supported Java versions.").list(ENTRIES_MAX),
            Field.text("install", "The hook that installs $ENGINE_VERSION into $ENGINE_HOME."),
            Field.object(
                            "requires",
                            "Checks that must succeed before the engine starts.",
                            Field.text("check", "A shell command.").required(),
                            Field.text("message", 1024, "The error message if the command fails.")
                                    .required())
                    .list(ENTRIES_MAX),
            Field.text(
                    "authenticates",
                    "The hook that succeeds if the engine demands credentials by itself, so that it needs no firewall."),
            Field.text("ready", "The hook that succeeds once the instance is ready."),
            Field.text("monitor", "The hook that runs beside the engine and prints its demand or activity."),
            Field.text("stop", "The hook that lets an instance finish its work. Empty text removes the template's."),
            Field.text("stopHint", 1024, "A message that explains a slow scale-down."));

    private static final List<Field> FIELDS =
            Stream.of(SCALING, PROGRAM, STRUCTURE).reduce(TaskFields.ALL, Field::merge);

    /** The fields of a component whose layers have been merged. */
    static final Layers COMPONENT = new Layers(FIELDS);

    /** What a template and a definition can both have. */
    private static final List<Field> LAYER = Field.merge(
            FIELDS.stream().map(Field::layered).toList(),
            Field.object(
                            "components",
                            "The settings of single components by name. They override the top-level fields, which override the template; maps are merged.",
                            FIELDS.stream().map(Field::layered).toList())
                    .map("NAME", ENTRIES_MAX),
            Field.text("endpoints", "The addresses that 'moor run' prints, by name.")
                    .map("NAME", ENTRIES_MAX)
                    .layered(),
            Field.text("hints", "The commands that 'moor run' prints, by title.")
                    .map("TITLE", ENTRIES_MAX)
                    .layered(),
            Field.flag(
                            "protected",
                            "With true, the firewall must admit only tasks of the same user. With false, the engine may be open to the network. If omitted, a running engine keeps its setting, and a new one needs the firewall, its own authentication or a loopback address.")
                    .withoutDefault()
                    .layered());

    private static final List<Field> STREAMING = List.of(
            Field.flag(
                            "highAvailability",
                            "Whether Flink's jobs resume from their last checkpoint after the JobManager is lost. It needs Flink 2.3. If omitted, an existing engine keeps its setting, and a new one has it unless it names another version or configures Flink's own.")
                    .withoutDefault(),
            Field.object(
                    "job",
                    "The streaming job that Flink keeps running. A changed job starts from a savepoint of the previous one. Each file is a local path, which 'moor run' uploads, or a URL.",
                    Field.text("jar", 4096, "The job's jar. Its main method must execute one job."),
                    Field.text(
                            "sql",
                            4096,
                            "Instead of 'jar', a file of SQL statements. Its INSERT statements run as one job."),
                    Field.text("class", 1024, "The main class, instead of the one in the jar's manifest."),
                    Field.text("args", 4096, "The arguments of the main method.")
                            .list(256),
                    Field.text("libraries", 4096, "Further jars, such as connectors.")
                            .list(16),
                    Field.integer(
                            "parallelism",
                            1,
                            32_768,
                            "The most slots that the job uses. If omitted, it is Flink's 'parallelism.default'."),
                    Field.text(
                            "from",
                            512,
                            "The savepoint to start from, or 'none' to start without state. It applies once, when it is set or changed."),
                    Field.flag(
                            "dropUnusedState",
                            "Whether a new version may discard the state of operators that it no longer has."),
                    time(
                            "timeout",
                            "5m",
                            "How long a savepoint may take, and a new version until its first checkpoint.")));

    static final FieldTable TABLE = new FieldTable(
            "engine",
            Field.merge(
                    Field.merge(
                            List.of(Field.choice(
                                            "template",
                                            List.of("dask", "flink", "hadoop", "ray", "slurm"),
                                            "A bundled template, or an object with the same fields as the definition. Its values replace the defaults below.")
                                    .or(Field.object(
                                            "template",
                                            "",
                                            Field.merge(
                                                    LAYER,
                                                    Field.text(
                                                                    "name",
                                                                    63,
                                                                    "The engine's name, under which its installations are cached.")
                                                            .byDefault("engine"))))
                                    .required()),
                            Field.merge(Field.merge(LAYER, STREAMING), PortFields.ENGINE)),
                    NotifyField.FIELD));

    private EngineFields() {}

    private static Field time(String name, String byDefault, String description) {
        return Field.duration(name, Duration.ofSeconds(1), Duration.ofDays(7), description)
                .byDefault(byDefault);
    }

    private static Field names(String name, String description) {
        return Field.text(name, Cursor.NAME_LENGTH_MAX, description).list(ENTRIES_MAX);
    }
}
