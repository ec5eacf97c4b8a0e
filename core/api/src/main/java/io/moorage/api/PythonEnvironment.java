package io.moorage.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The virtual environment of a process task. An agent installs it once for a role and user, and puts it first on the task's
 * {@code PATH}.
 *
 * @param version the host's Python to use, such as {@code 3.12}; empty for the first on the path that the lock allows
 * @param source the ID of a bundle with the files from which the lock was made, including local packages
 * @param lock the ID of a bundle with the file {@code pylock.toml}; empty for an environment without packages
 */
@Experimental
public record PythonEnvironment(Optional<String> version, Optional<String> source, Optional<String> lock) {
    /** An agent has this capability if it has uv and found Python at its start. */
    public static final String CAPABILITY = "python";

    /** The variable with the environment's directory. */
    public static final String VARIABLE = "VIRTUAL_ENV";

    /** With this variable, a failed installation is reported as exit code 1, so that the scheduler tries no other agent. */
    public static final String TRIAL_VARIABLE = "MOORAGE_PYTHON_TRIAL";

    private static final Pattern VERSION = Pattern.compile("3\\.\\d{1,2}(\\.\\d{1,3})?");

    public static boolean isVersion(String text) {
        return VERSION.matcher(text).matches();
    }

    public List<String> bundles() {
        return Stream.concat(source.stream(), lock.stream()).toList();
    }

    /** Returns why a task cannot have its environment, as a sentence. */
    public static Optional<String> problem(TaskInfo task) {
        if (task.python().isEmpty()) {
            return Optional.empty();
        }
        var python = task.python().get();
        if (task.container().filter(ContainerInfo::hasImage).isPresent()
                || task.executor().filter(ExecutorInfo::custom).isPresent()) {
            return Optional.of("A Python environment cannot be combined with an image or a custom executor.");
        }
        return python.version.stream().allMatch(PythonEnvironment::isVersion)
                        && python.bundles().stream()
                                .allMatch(id -> FetchUri.ofBundle(id).bundle().isPresent())
                ? Optional.empty()
                : Optional.of("A Python environment needs a version such as 3.12, and the IDs of bundles.");
    }
}
