package io.moorage.cli.workdir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries that only git's rules keep out of an upload, and its {@link EnvFiles}. They are not sent, because they often hold passwords, but are named,
 * because a program may need them. The Python client's {@code _bundle.py} names the same ones.
 */
final class IgnoredPaths {
    private static final int NAMED_MAX = 10;

    /** The files of editors and the caches of tools, which no program misses. */
    private static final Pattern DISPOSABLE = Pattern.compile(
            "__pycache__|\\.(\\w+_cache|cache|idea|vscode|DS_Store|ipynb_checkpoints|tox|nox|coverage)|.*(\\.(py[co]|egg-info|log|swp)|~)");

    private final List<String> paths = new ArrayList<>();
    private final List<String> envFiles = new ArrayList<>();
    private String ignoreFile = "";

    void add(Path file, String path) {
        if (!DISPOSABLE.matcher(String.valueOf(file.getFileName())).matches()
                && !Files.exists(file.resolve("pyvenv.cfg"))) {
            paths.add(path);
        }
    }

    void addEnvFile(String path, String ignoreFile) {
        envFiles.add(path);
        this.ignoreFile = ignoreFile;
    }

    /** Returns the warnings that name the entries that were not sent after all. */
    List<String> warnings(Predicate<String> sent) {
        return Stream.of(
                        names(paths, sent).map(names -> warning("what git ignores", names, ".moorignore")),
                        names(envFiles, sent).map(names -> warning("files that may hold passwords", names, ignoreFile)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String warning(String what, String names, String ignoreFile) {
        return "The upload lacks %s: %s. In %s, '!PATH' sends one, and 'PATH' leaves it out silently."
                .formatted(what, names, ignoreFile);
    }

    /** Lists the shallowest first. */
    private static Optional<String> names(List<String> paths, Predicate<String> sent) {
        var missing = paths.stream()
                .filter(sent.negate())
                .sorted(Comparator.comparingInt(path -> path.split("/", -1).length))
                .toList();
        var named = missing.stream().limit(NAMED_MAX).map("'%s'"::formatted).collect(Collectors.joining(", "));
        var more = missing.size() > NAMED_MAX ? " and %d more".formatted(missing.size() - NAMED_MAX) : "";
        return Optional.of(named + more).filter(any -> !missing.isEmpty());
    }
}
