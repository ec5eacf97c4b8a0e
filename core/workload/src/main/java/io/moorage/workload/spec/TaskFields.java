package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ConfigFile;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.Stable;
import io.moorage.api.TokenScope;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The fields with which every kind describes its tasks in the format {@code moorage: 1}. A kind adds them to its {@code FieldTable},
 * and gets a {@link TaskSpec} from {@link #read}. It then has later fields too, without a change of its own.
 */
@Stable
public final class TaskFields {
    private static final int ARGUMENTS_MAX = 1024;
    private static final int COMMAND_LENGTH_MAX = 128 * 1024;
    private static final String ON_CHANGE = "onChange";

    private static final Field GENERATE = Field.flag(
                    "generate",
                    "Whether the first task that needs the secret creates it, as 64 random hexadecimal digits. A value that exists is kept.")
            .withoutDefault();

    /** A shell command, or a list of arguments. */
    public static final Field COMMAND = Field.text(
                    "command",
                    COMMAND_LENGTH_MAX,
                    "A shell command. A list is a program with its arguments, or the arguments of the image's entry point. Without it, the image's own command runs.")
            .or(Field.text("command", COMMAND_LENGTH_MAX, "").list(ARGUMENTS_MAX))
            .formerly("cmd", "args", "arguments", "exec");

    /** The fields of an entry of {@code volumes}. A kind may add more. */
    public static final List<Field> VOLUME = Field.merge(
            List.of(
                    Field.text("host", "The path on the agent to mount.").formerly("hostPath"),
                    Field.flag("readOnly", "Whether the task cannot write there.")
                            .formerly("mode")),
            Field.merge(MountFields.ALL, TemporaryFields.ALL));

    /** What a task runs and needs. The parts of a workload, such as containers and steps, can inherit these. */
    public static final List<Field> PROGRAM = List.of(
            ImageField.FIELD,
            BuildField.FIELD,
            COMMAND,
            Field.text(
                    "workdir",
                    "A local directory, relative to the definition's file, that is uploaded into the sandbox."),
            PythonSpec.FIELD,
            ModelSpec.FIELD,
            PrepareField.FIELD,
            Field.number(
                            "cpus",
                            0.001,
                            SpecLimits.CPUS_MAX,
                            "The CPUs that each task reserves. It can use more while they are idle.")
                    .byDefault(0.1)
                    .formerly("cpu"),
            Field.size("mem", 0, "The memory of each task. A task that exceeds it is killed.")
                    .byDefault("256MiB")
                    .formerly("memory"),
            Field.size("disk", 0, "The sandbox space that each task reserves.").byDefault("0MiB"),
            Field.number(
                            "gpus",
                            0,
                            SpecLimits.GPUS_MAX,
                            "The GPUs of each task: a whole number, or a share of one from 0.001.")
                    .byDefault(0),
            Field.number(
                            "resources",
                            0,
                            SpecLimits.AMOUNT_MAX,
                            "The amounts of custom resources by name. For a set or range, the number of items.")
                    .map("NAME", SpecLimits.RESOURCES_MAX),
            Field.text("env", "Environment variables by name. A value is text, or {secret: NAME}.")
                    .or(Field.object(
                            "env",
                            "",
                            Field.text(
                                            "secret",
                                            "The name of the secret that holds the value, or NAME@3 for one version.")
                                    .required(),
                            GENERATE))
                    .map("NAME", SpecLimits.ENV_MAX)
                    .formerly("environment", "environmentVariables"),
            Field.object(
                            "files",
                            "Files by path; an absolute path needs an image. Text stands for a template.",
                            Field.text("text", ConfigFile.LENGTH_MAX, "The file's content."),
                            Field.text(
                                    "secret", "The name of a secret to mount as a read-only file, instead of 'text'."),
                            GENERATE,
                            Field.flag("template", "Whether expressions in double braces are replaced in the text.")
                                    .byDefault(true),
                            Field.text(
                                    ON_CHANGE,
                                    "What happens when the addresses in a template change: a signal such as SIGHUP, or 'restart' in a service."))
                    .shortFor("text")
                    .map("PATH", ConfigFile.FILES_MAX + SecretRules.USES_MAX),
            Field.object(
                            "secrets",
                            "The secrets whose new values reach running tasks, by name. Other secrets need no entry.",
                            Field.text(
                                            ON_CHANGE,
                                            "'nothing' only rewrites the files, a signal such as SIGHUP also notifies the task, and 'restart' replaces a service's instance.")
                                    .required(),
                            Field.rejected(
                                    "source",
                                    "Secrets have no aliases in this format. Use the secret's name, as in env: {KEY: {secret: NAME}}."))
                    .shortFor(ON_CHANGE)
                    .map("NAME", SecretRules.USES_MAX),
            Field.object(
                            "fetch",
                            "Files that the agent downloads into the sandbox before the command starts.",
                            Field.text("url", "The file's URL, or its path on the agent.")
                                    .required()
                                    .formerly("uri"),
                            Field.text("path", "The file's path in the sandbox, instead of its name in the URL.")
                                    .formerly("destPath"),
                            Field.flag("extract", "Whether an archive is extracted.")
                                    .byDefault(true),
                            Field.flag("executable", "Whether the file is made executable."),
                            Field.flag("cache", "Whether the agent may reuse the download for other tasks."))
                    .shortFor("url")
                    .list(SpecLimits.URIS_MAX)
                    .formerly("uris", "artifacts"),
            Field.object("volumes", "Directories to mount, by path. A relative path is in the sandbox.", VOLUME)
                    .map("PATH", SpecLimits.VOLUMES_MAX),
            Field.text(
                            "user",
                            Cursor.NAME_LENGTH_MAX,
                            "The user of the host or image. If omitted, it is that of the image or agent, except with 'confined'. A team's process runs as the team's user, as does a container that the launch policy's 'image_users' does not cover. A covered one is stored with NAME@ID, or image@ID, where ID is the team's user.")
                    .formerly("runAsUser"),
            Confinement.FIELD,
            RuntimeField.FIELD,
            Field.choice(
                    "token",
                    Stream.of(TokenScope.values()).map(TokenScope::word).toList(),
                    "Gives each task a token for its role, which is renewed until the task ends. The sandbox's directory .moorage-access has the files token, authority.pem and masters, whose paths are in MOOR_TOKEN_FILE, MOOR_CA_FILE and MOOR_MASTER_FILE. Reread the token for each request, as moor and the Python client do. Without an image, MOORAGE_CLI has the path of the agent's moor. 'engine' reaches only the records and checkpoints of the role's engines, or only the store's directory that the variable MOORAGE_STORE_DIRECTORY names."),
            Field.duration("stopTimeout", 0, "The time between SIGTERM and SIGKILL.")
                    .byDefault("30s")
                    .formerly(
                            "taskKillGracePeriodSeconds",
                            "terminationGracePeriodSeconds",
                            "stop_grace_period",
                            "kill_timeout"));

    /** Where a task runs. */
    public static final List<Field> PLACEMENT = List.of(
            Field.choice(
                            "network",
                            List.of("own", "host"),
                            "'own' gives a container its own network, and 'host' is the agent's. A list names Docker or CNI networks.")
                    .or(Field.text("network", Cursor.NAME_LENGTH_MAX, "")
                            .or(Field.object(
                                    "network",
                                    "",
                                    Field.text(
                                                    "name",
                                                    Cursor.NAME_LENGTH_MAX,
                                                    "The name of a network that needs labels.")
                                            .required(),
                                    Field.text("labels", "The labels that a CNI network's plugin receives.")
                                            .map("NAME", SpecLimits.NETWORK_LABELS_MAX)))
                            .list(SpecLimits.NETWORKS_MAX))
                    .byDefault(
                            "own with an image, else host", task -> Optional.of(hasOnlyImages(task) ? "own" : "host"))
                    .formerly("networks"),
            Field.text(
                            "constraints",
                            Cursor.NAME_LENGTH_MAX,
                            "Rules [FIELD, OPERATOR] or [FIELD, OPERATOR, VALUE] on an agent attribute, hostname, @region or @zone. The operators are IS, EQUALS, LIKE, UNLIKE, UNIQUE, MAX_PER, GROUP_BY and CLUSTER.")
                    .list(3)
                    .list(SpecLimits.CONSTRAINTS_MAX),
            Field.flag(
                    MachineChoice.INTERRUPTIBLE,
                    "Whether tasks may also run on machines that their provider can take back, such as spot instances."));

    /** {@link #PROGRAM} and {@link #PLACEMENT}. */
    public static final List<Field> ALL = Field.merge(PROGRAM, PLACEMENT);

    /** For kinds whose tasks exit. */
    public static final Field OUTPUTS = Field.text(
                    "outputs",
                    Cursor.NAME_LENGTH_MAX,
                    "Files and directories in the sandbox to archive at exit, without wildcards. The task fails if one is missing.")
            .list(64);

    /** For kinds that handle evictions. */
    public static final Field REVOCABLE =
            Field.flag("revocable", "Whether tasks run on idle resources, from which they can be evicted.");

    /** For kinds that support {@link MachineChoice}. */
    public static final Field REMOTE_REGIONS =
            Field.flag(MachineChoice.REMOTE_REGIONS, "Whether tasks may also run outside the masters' region.");

    /** For kinds with gangs. */
    public static final Field SPAN_REGIONS = Field.flag(
                    MachineChoice.SPAN_REGIONS,
                    "Whether the tasks of a gang or engine may be in several regions at once. It implies 'remoteRegions'.")
            .withoutDefault();

    private TaskFields() {}

    private static boolean hasOnlyImages(JsonNode task) {
        return task.has("containers")
                ? task.get("containers").valueStream().allMatch(one -> one.has("image"))
                : task.has("image");
    }

    /**
     * Reads the task fields of a definition, or of a part of it. The role, and placement fields that a part lacks, come from the
     * definition. A missing command is not an error here.
     *
     * @param launchVariables tests for the variables that the kind sets at launch, which templates may use
     */
    public static TaskSpec read(Values task, Predicate<String> launchVariables) {
        return BuildField.apply(task, new TaskFieldReader(task, launchVariables).read());
    }

    /**
     * Adds the fields of {@link #PROGRAM}, {@code outputs} and {@code notify}. The specification may come from the older syntax.
     *
     * @param lost receives a message for each setting that the format cannot express
     */
    public static void writeProgram(ObjectNode task, TaskSpec spec, Consumer<String> lost) {
        new TaskFieldWriter(task, spec, lost).program();
        BuildField.write(task, spec);
    }

    /** Like {@link #writeProgram}, for {@link #PLACEMENT}, {@code revocable} and {@code remoteRegions}. */
    public static void writePlacement(ObjectNode task, TaskSpec spec, Consumer<String> lost) {
        new TaskFieldWriter(task, spec, lost).placement();
    }

    /** Adds {@code role} and {@code source}. */
    public static void writeOwner(ObjectNode definition, TaskSpec spec) {
        if (!spec.claim().role().equals(Role.DEFAULT)) {
            definition.put("role", spec.claim().role().value());
        }
        spec.options().origin().flatMap(Origin::source).ifPresent(source -> definition.put("source", source));
    }

    /** Adds all fields of a definition that describes one kind of task. */
    public static void write(ObjectNode definition, TaskSpec spec, Consumer<String> lost) {
        writeOwner(definition, spec);
        writeProgram(definition, spec, lost);
        writePlacement(definition, spec, lost);
    }

    /** Returns the names of the volumes that any part of a definition mounts. */
    public static Stream<String> volumeNames(JsonNode definition) {
        return definition.findValues("volumes").stream()
                .flatMap(JsonNode::valueStream)
                .flatMap(volume -> volume.optional("name").stream())
                .map(JsonNode::asText);
    }
}
