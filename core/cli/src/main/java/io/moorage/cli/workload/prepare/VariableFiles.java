package io.moorage.cli.workload.prepare;

import io.moorage.cli.command.Verb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The files with the values of a command's variables. Uploads of code leave them out, so that all environments get the same code, and an
 * edited value changes only the workloads that use it.
 *
 * @param files their real paths
 */
public record VariableFiles(List<Path> files) {
    public static final VariableFiles NONE = new VariableFiles(List.of());

    public VariableFiles {
        files = List.copyOf(files);
    }

    /** Returns the relative paths of those in a directory, and names them to the user. */
    List<String> omitFrom(Path directory, String ignoreFile, Verb verb) {
        var paths = inside(directory);
        if (!paths.isEmpty()) {
            verb.note("Files of variables are uploaded only with '!FILE' in %s: '%s'."
                    .formatted(ignoreFile, String.join("', '", paths)));
        }
        return paths;
    }

    private List<String> inside(Path directory) {
        try {
            var root = directory.toRealPath();
            return files.stream()
                    .filter(file -> file.startsWith(root))
                    .map(file -> PythonSource.relative(root, file))
                    .sorted()
                    .toList();
        } catch (IOException reportedByTheUpload) {
            return List.of();
        }
    }
}
