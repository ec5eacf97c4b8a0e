package io.moorage.api;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for a task's configuration files. Each method returns an error message. */
@Internal
public final class ConfigFileRules {
    private static final int SERVICES_MAX = 64;
    static final int SIGNAL_MAX = 64;
    private static final Pattern RESERVED = Pattern.compile("(stdout|stderr|\\.moorage[^/]*)(/.*)?");

    private ConfigFileRules() {}

    /**
     * Checks the path of one file.
     *
     * @param taken the paths of the task's other files
     * @param volumes the paths at which the task has volumes or secrets
     */
    public static Optional<String> pathProblem(
            String path, boolean hasImage, Collection<String> taken, Collection<String> volumes) {
        boolean absolute = path.startsWith("/");
        if (absolute && !hasImage) {
            return Optional.of(
                    "The absolute path '%.60s' needs an image. Use a path relative to the sandbox.".formatted(path));
        }
        if (path.chars().anyMatch(Character::isISOControl)
                || RESERVED.matcher(path).matches()
                || !TaskFiles.isValidPath(absolute ? path.substring(1) : path)) {
            return Optional.of("Cannot put a file at '%.60s'. Name a new file without empty, '.' or '..' segments."
                    .formatted(path));
        }
        // A container can mount a file inside a volume. In the sandbox, the file would displace the volume.
        return Stream.concat(
                        taken.stream().filter(other -> inside(path, other) || inside(other, path)),
                        volumes.stream()
                                .map(ConfigFileRules::normalize)
                                .filter(volume -> volume.equals(path)
                                        || inside(volume, path)
                                        || (!absolute && inside(path, volume))))
                .findFirst()
                .map(other ->
                        "The file '%.60s' overlaps '%.60s', which is another file or a volume.".formatted(path, other));
    }

    private static boolean inside(String path, String directory) {
        return path.startsWith(directory + "/");
    }

    private static String normalize(String path) {
        var segments = new ArrayDeque<String>();
        for (var segment : path.split("/", -1)) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return (path.startsWith("/") ? "/" : "") + String.join("/", segments);
    }

    public static Optional<String> sizeProblem(Collection<ConfigFile> files) {
        long length = files.stream().mapToLong(file -> file.text().length()).sum();
        return files.size() <= ConfigFile.FILES_MAX && length <= ConfigFile.LENGTH_MAX
                ? Optional.empty()
                : Optional.of("There are %d files with %d characters (limits %d and %d). Fetch larger files from a URI."
                        .formatted(files.size(), length, ConfigFile.FILES_MAX, ConfigFile.LENGTH_MAX));
    }

    /**
     * Checks all files of a task, or of its custom executor. It runs for every launch, so it does not parse templates;
     * an invalid one fails the launch on the agent.
     */
    public static Optional<String> problem(TaskInfo task) {
        var files = task.configFiles();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        boolean custom = task.executor().filter(ExecutorInfo::custom).isPresent();
        var container = task.executor()
                .filter(ExecutorInfo::custom)
                .map(ExecutorInfo::container)
                .orElse(task.container());
        boolean hasImage = container.filter(ContainerInfo::hasImage).isPresent();
        var volumes = new ArrayList<>(task.secretFiles().keySet());
        container.ifPresent(info -> info.volumes().forEach(volume -> volumes.add(volume.containerPath())));
        task.sharedDirectories().forEach(directory -> volumes.add(directory.containerPath()));
        task.resources()
                .persistentVolumes()
                .special()
                .forEach(resource -> resource.kind()
                        .disk()
                        .flatMap(Disk::volume)
                        .ifPresent(volume -> volumes.add(volume.containerPath())));
        return sizeProblem(files.values())
                .or(() -> files.entrySet().stream()
                        .flatMap(file -> pathProblem(file.getKey(), hasImage, files.keySet(), volumes)
                                .or(() -> settingsProblem(file.getValue(), custom)
                                        .map(cause -> "File '%.60s': %s".formatted(file.getKey(), cause)))
                                .stream())
                        .findFirst());
    }

    /** Checks everything of one file but its path and text. */
    public static Optional<String> settingsProblem(ConfigFile file, boolean customExecutor) {
        if (file.secrets().values().stream().anyMatch(secret -> secret.inline().isPresent())) {
            return Optional.of("A template cannot use an inline secret.");
        }
        if (file.services().size() > SERVICES_MAX) {
            return Optional.of("The template uses more than %d services.".formatted(SERVICES_MAX));
        }
        if (file.onChange().isEmpty()) {
            return Optional.empty();
        }
        if (file.onChange().get() instanceof ConfigFile.Signal(var number) && (number < 1 || number > SIGNAL_MAX)) {
            return Optional.of("There is no signal %d.".formatted(number));
        }
        if (!file.updatable()) {
            return Optional.of(
                    "The file never changes, because it has no {{range}}. Remove 'onChange', or move it to the entry in 'secrets' to follow a secret.");
        }
        return customExecutor ? Optional.of("A task with a custom executor cannot use 'onChange'.") : Optional.empty();
    }
}
