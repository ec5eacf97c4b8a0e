package io.moorage.cli.workload.local;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.workload.prepare.ProjectVersions;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of a project, by their relative paths with forward slashes. */
record ProjectFiles(Path directory) {
    private static final long FILE_BYTES_MAX = 4 << 20;
    private static final int FILES_MAX = 500;
    private static final String MODULE = "[A-Za-z_]\\w*";
    private static final String NOT_THE_PROGRAM = "tests?|test_.*|.*_test|conftest|setup|docs?|examples?|venv|env";

    boolean has(String path) {
        return Files.isRegularFile(directory.resolve(path));
    }

    /** Returns a file's text in any common encoding, or empty if it is missing or too large to be written by hand. */
    Optional<String> text(String path) {
        try {
            if (!has(path) || Files.size(directory.resolve(path)) > FILE_BYTES_MAX) {
                return Optional.empty();
            }
            return Optional.of(UserText.decode(Files.readAllBytes(directory.resolve(path))));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the Python that the project asks for. */
    Optional<ProjectVersions.Python> python() {
        try {
            return ProjectVersions.python(directory);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the Python files in the directory, in its packages and in those of {@code src}, the shallowest first. */
    List<String> pythonFiles() {
        try {
            return pythonFiles("", 1)
                    .limit(FILES_MAX)
                    .sorted(Comparator.comparingInt((String path) -> path.split("/", -1).length))
                    .toList();
        } catch (UncheckedIOException e) {
            throw unreadable(e);
        }
    }

    private Stream<String> pythonFiles(String prefix, int depth) {
        List<String> names;
        try (var entries = Files.list(directory.resolve(prefix))) {
            names = entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.replaceFirst("\\.py$", "").matches(NOT_THE_PROGRAM))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Stream.concat(
                names.stream().filter(name -> name.matches("\\w[\\w-]*\\.py")).map(prefix::concat),
                names.stream()
                        .filter(name -> depth > 0 && name.matches(MODULE) && isOpenDirectory(prefix + name))
                        .flatMap(name -> pythonFiles(prefix + name + "/", (prefix + name).equals("src") ? 1 : 0)));
    }

    /** A database's directory beside the code often belongs to another user. */
    private boolean isOpenDirectory(String path) {
        return Files.isDirectory(directory.resolve(path)) && Files.isReadable(directory.resolve(path));
    }

    private FailedException unreadable(Exception cause) {
        return FailedException.usage(
                "Cannot read the project in '%s'.".formatted(directory),
                cause.toString(),
                "Check the permissions of its files.");
    }
}
