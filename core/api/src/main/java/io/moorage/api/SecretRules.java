package io.moorage.api;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for the names of secrets and the places where tasks receive them. Each method returns an error message. */
@Internal
public final class SecretRules {
    /** The number of variables, files and pull credentials that one task can take from secrets. */
    public static final int USES_MAX = 64;

    private static final int INLINE_BYTES_MAX = 256 * 1024;
    private static final int LENGTH_MAX = 256;
    private static final Pattern NAME = Pattern.compile("/?\\w[\\w.-]*(/\\w[\\w.-]*)*");
    private static final Pattern VERSION = Pattern.compile("[1-9][0-9]{0,8}");

    /** The agent passes variables that a shell cannot set on a command line, where other users could read them. */
    private static final Pattern VARIABLE =
            Pattern.compile("(?!(E?UID|PPID|SHELLOPTS|BASHOPTS|BASH_VERSINFO|_)$)[A-Za-z_]\\w*");

    private SecretRules() {}

    public static Optional<String> nameProblem(String name) {
        return unless(
                name.length() <= LENGTH_MAX && NAME.matcher(name).matches(),
                "Invalid secret name '%.60s'. Use up to 256 letters, digits, '_', '.', '-' and '/'; no segment may be empty or start with '.' or '-'."
                        .formatted(name));
    }

    /** Checks how a task names a secret: {@code NAME} for the newest version, or {@code NAME@3}. */
    public static Optional<String> referenceProblem(String reference) {
        var name = withoutVersion(reference);
        return nameProblem(name)
                .or(() -> unless(
                        name.equals(reference) || version(reference).isPresent(),
                        "Invalid version in secret '%.60s'. Write a number from 1 after the '@'."
                                .formatted(reference)));
    }

    public static String withoutVersion(String reference) {
        int at = reference.indexOf('@');
        return at < 0 ? reference : reference.substring(0, at);
    }

    /** Returns the version of {@code NAME@3}. */
    public static Optional<Integer> version(String reference) {
        int at = reference.indexOf('@');
        return Optional.of(reference.substring(at + 1))
                .filter(number -> at >= 0 && VERSION.matcher(number).matches())
                .map(Integer::valueOf);
    }

    /** Checks a reference that has a field, such as {@code onChange}, which applies only to the newest version. */
    public static Optional<String> pinProblem(String reference, String field) {
        return unless(
                version(reference).isEmpty(),
                "The secret '%.60s' has a version, so it cannot have '%s'. Remove one of them."
                        .formatted(reference, field));
    }

    public static Optional<String> variableProblem(String name) {
        return unless(
                VARIABLE.matcher(name).matches(),
                "Variable '%.60s' cannot hold a secret. Use a name that a shell can set, such as DB_PASSWORD."
                        .formatted(name));
    }

    public static Optional<String> fileProblem(String path, boolean hasImage) {
        var relative = hasImage && path.startsWith("/") ? path.substring(1) : path;
        return unless(
                path.indexOf('\0') < 0
                        && !Set.of("stdout", "stderr").contains(path)
                        && Stream.of(relative.split("/", -1)).noneMatch(Set.of("", ".", "..")::contains),
                "Cannot put a secret at '%.60s'. Name a new file in the sandbox without '.' or '..' segments; an absolute path needs an image."
                        .formatted(path));
    }

    /** Checks all uses of secrets by a task, or by its custom executor. */
    public static Optional<String> problem(TaskInfo task) {
        var references = task.secretReferences();
        if (references.isEmpty()) {
            return Optional.empty();
        }
        boolean hasImage = task.executor()
                .filter(ExecutorInfo::custom)
                .map(ExecutorInfo::container)
                .orElse(task.container())
                .filter(ContainerInfo::hasImage)
                .isPresent();
        return Stream.of(
                        Stream.of(
                                countProblem(references.size()),
                                unless(
                                        references.stream()
                                                        .mapToLong(SecretReference::inlineBytes)
                                                        .sum()
                                                <= INLINE_BYTES_MAX,
                                        "The inline secrets exceed %d bytes. Use type REFERENCE."
                                                .formatted(INLINE_BYTES_MAX)),
                                unless(hasImage || task.pullSecret().isEmpty(), "Pull credentials need an image.")),
                        references.stream().map(reference -> referenceProblem(reference.name())),
                        references.stream().map(reference -> onChangeProblem(task, reference)),
                        task.secrets().keySet().stream().map(SecretRules::variableProblem),
                        task.secretFiles().keySet().stream().map(path -> fileProblem(path, hasImage)))
                .flatMap(problems -> problems.flatMap(Optional::stream))
                .findFirst();
    }

    private static Optional<String> onChangeProblem(TaskInfo task, SecretReference secret) {
        if (secret.onChange().isEmpty()) {
            return Optional.empty();
        }
        if (secret.inline().isPresent() || task.pullSecret().equals(Optional.of(secret))) {
            return Optional.of("An inline secret or pull credentials cannot have 'onChange'.");
        }
        return pinProblem(secret.name(), "onChange")
                .or(() -> onChangeProblem(
                        secret.onChange().get(),
                        task.secrets().containsValue(secret),
                        task.executor().filter(ExecutorInfo::custom).isPresent()));
    }

    /**
     * Checks the reaction to a new value.
     *
     * @param variable whether a variable holds the secret
     */
    public static Optional<String> onChangeProblem(
            ConfigFile.OnChange onChange, boolean variable, boolean customExecutor) {
        if (customExecutor) {
            return Optional.of("A task with a custom executor cannot use 'onChange'.");
        }
        if (onChange instanceof ConfigFile.Signal(var number) && (number < 1 || number > ConfigFileRules.SIGNAL_MAX)) {
            return Optional.of("There is no signal %d.".formatted(number));
        }
        return unless(
                !variable || onChange instanceof ConfigFile.Restart,
                "A variable holds this secret, and cannot change while the task runs. Use 'restart', or a file.");
    }

    public static Optional<String> countProblem(int uses) {
        return unless(uses <= USES_MAX, "Too many uses of secrets: %d (limit %d).".formatted(uses, USES_MAX));
    }

    private static Optional<String> unless(boolean valid, String problem) {
        return valid ? Optional.empty() : Optional.of(problem);
    }
}
