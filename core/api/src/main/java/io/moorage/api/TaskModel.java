package io.moorage.api;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A model that a task gets as a read-only directory. An agent downloads it once for a role.
 *
 * @param path the directory, relative to the sandbox or absolute
 * @param secret the name of the secret with the credentials, which the agent reads only to download
 */
@Experimental
public record TaskModel(String path, ModelSource source, Optional<String> secret) {
    public static final int MODELS_MAX = 16;

    private static final int PATH_LENGTH_MAX = 256;

    public Optional<SecretReference> secretReference() {
        return secret.map(name -> new SecretReference(name, Optional.empty()));
    }

    /** Returns whether one of two paths in a task is the other or is inside it. */
    public static boolean overlap(String one, String other) {
        return (one + "/").startsWith(other + "/") || (other + "/").startsWith(one + "/");
    }

    /** Returns the first error in a field other than the source's pin, as a sentence. */
    public Optional<String> problem() {
        var segments = (path.startsWith("/") ? path.substring(1) : path).split("/", -1);
        if (path.length() > PATH_LENGTH_MAX
                || path.chars().anyMatch(Character::isISOControl)
                || Stream.of(segments).anyMatch(Set.of("", ".", "..")::contains)
                || overlap(path, "stdout")
                || overlap(path, "stderr")
                || path.startsWith(".moorage")) {
            return Optional.of("The path must name a new directory, such as weights, without '.' or '..' segments.");
        }
        return source.problem().or(() -> secret.flatMap(SecretRules::referenceProblem));
    }

    /** Returns why a task cannot have its models, as a sentence. */
    public static Optional<String> problem(TaskInfo task) {
        var models = task.models();
        if (models.isEmpty()) {
            return Optional.empty();
        }
        if (models.size() > MODELS_MAX
                || task.executor().filter(ExecutorInfo::custom).isPresent()) {
            return Optional.of(
                    "A task can have at most %d models, and none with a custom executor.".formatted(MODELS_MAX));
        }
        for (var model : models) {
            var paths = Stream.concat(
                    models.stream().map(TaskModel::path),
                    task.container().stream()
                            .flatMap(container -> container.volumes().stream())
                            .map(ContainerInfo.Volume::containerPath));
            if (paths.filter(model.path::equals).count() > 1) {
                return Optional.of("A model has the path of a volume or of another model.");
            }
            var problem = model.problem();
            if (problem.isPresent() || !model.source.isPinned()) {
                return Optional.of("A model is invalid. " + problem.orElse("It needs a commit or checksum."));
            }
        }
        return Optional.empty();
    }
}
