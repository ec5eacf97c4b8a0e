package io.moorage.cli.workload.compose;

import io.moorage.api.ConfigFile;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.codec.text.UserText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files that a Compose file refers to. Errors name the setting that has the reference. */
record LocalFiles(Path directory, Path home) {
    private static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".keep", ".gitignore", ".moorignore");

    private static final Pattern NESTED_PLACEHOLDER =
            Pattern.compile("(?s)(?:(.*)/)?\\.(?:gitkeep|keep|hgkeep|gitignore|moorignore|placeholder|empty)");

    Path resolve(Setting from, String path) {
        try {
            return (path.matches("~(/.*)?") ? home.resolve("." + path.substring(1)) : directory.resolve(path))
                    .normalize();
        } catch (InvalidPathException e) {
            throw from.invalid("is not a valid path");
        }
    }

    LocalFiles in(Path other) {
        return new LocalFiles(other, home);
    }

    /** Returns a path as a definition in this directory names it. */
    String relative(Path path) {
        var name = (Objects.equals(path.getRoot(), directory.getRoot()) ? directory.relativize(path) : path)
                .toString()
                .replace(File.separatorChar, '/');
        return name.isEmpty() ? "." : name.matches("(?s)\\.\\.(/.*)?|\\w:.*") ? name : "./" + name;
    }

    /** Warns of the files that an upload leaves out, except below the {@code covered} paths. Returns its text if it is small. */
    static List<String> inspectUpload(Setting from, Path path, List<String> covered) {
        if (!Files.isDirectory(path)) {
            return text(from, path).stream().toList();
        }
        try {
            var root = path.toRealPath();
            var names = LocalBundle.files(root);
            warnOfOmitted(from, root, names, covered);
            return names.size() > ConfigFile.FILES_MAX
                    ? List.of()
                    : names.stream()
                            .filter(name -> !Files.isSymbolicLink(root.resolve(name)))
                            .flatMap(name -> text(from, root.resolve(name)).stream())
                            .toList();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(from, path);
        }
    }

    private static void warnOfOmitted(Setting from, Path root, List<String> sent, List<String> covered)
            throws IOException {
        var names = Set.copyOf(sent);
        try (var walk = Files.walk(root)) {
            walk.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .map(path -> root.relativize(path).toString().replace(File.separatorChar, '/'))
                    .filter(name -> !names.contains(name) && !PLACEHOLDERS.contains(name) && !name.startsWith(".git/"))
                    .filter(name -> covered.stream().noneMatch(path -> (name + "/").startsWith(path + "/")))
                    .findFirst()
                    .ifPresent(name -> from.warn(
                            "leaves out ignored files and links to the outside, such as '%s'; list '!NAME' in .moorignore to send a file"
                                    .formatted(name)));
        }
    }

    static Map<String, String> variables(Setting from, Path file, boolean raw, Interpolation interpolation) {
        try {
            if (Files.size(file) > ExpansionLimit.LENGTH_MAX) {
                throw new IllegalArgumentException("It is larger than %d bytes".formatted(ExpansionLimit.LENGTH_MAX));
            }
            return EnvFile.parse(interpolation.limit().add(UserText.read(file)), raw, interpolation);
        } catch (IllegalArgumentException e) {
            throw from.invalid("reads '%s', which is invalid. %s"
                    .formatted(file, String.valueOf(e.getMessage()).replaceFirst("\\.$", "")));
        } catch (IOException e) {
            throw unreadable(from, file);
        }
    }

    /** Returns the exact content of a file, unless it is binary or too large for a definition. */
    private static Optional<String> text(Setting from, Path file) {
        try {
            return Files.size(file) > 4L * ConfigFile.LENGTH_MAX || !Files.isRegularFile(file)
                    ? Optional.empty()
                    : Optional.of(Files.readString(file)).filter(text -> text.indexOf('\0') < 0);
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(from, file);
        }
    }

    /** Returns the subdirectories that placeholders keep in git, unless the directory has other files to send. */
    static Optional<List<String>> keptDirectories(Setting from, Path directory) {
        try {
            var names = LocalBundle.files(directory.toRealPath()).stream()
                    .map(NESTED_PLACEHOLDER::matcher)
                    .toList();
            return names.stream().allMatch(Matcher::matches)
                    ? Optional.of(names.stream()
                            .flatMap(name -> Stream.ofNullable(name.group(1)))
                            .distinct()
                            .toList())
                    : Optional.empty();
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw unreadable(from, directory);
        }
    }

    static RuntimeException unreadable(Setting from, Path file) {
        return from.invalid((Files.exists(file)
                        ? "cannot read '%s'; check its type and permissions"
                        : "needs '%s', which does not exist; create it or correct the path")
                .formatted(file));
    }
}
