package io.moorage.cli.workload.compose;

import io.moorage.api.ConfigFile;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the files that a Compose file refers to. Errors name the setting that has the reference. */
record LocalFiles(Path directory, Path home) {
    Path resolve(Setting from, String path) {
        try {
            return (path.matches("~(/.*)?") ? home.resolve("." + path.substring(1)) : directory.resolve(path))
                    .normalize();
        } catch (InvalidPathException e) {
            throw from.invalid("is not a valid path");
        }
    }

    static Map<String, String> variables(Setting from, Path file, boolean raw, Interpolation interpolation) {
        try {
            return EnvFile.parse(UserText.read(file), raw, interpolation);
        } catch (InvalidTextException e) {
            throw from.invalid("reads '%s', which is invalid. %s"
                    .formatted(file, String.valueOf(e.getMessage()).replaceFirst("\\.$", "")));
        } catch (IOException e) {
            throw unreadable(from, file);
        }
    }

    /** Returns the exact content of a file, unless it is binary or too large for a definition. */
    static Optional<String> text(Setting from, Path file) {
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

    /** Returns the files below a directory by their relative paths, if there are only a few and all are text. */
    static Optional<Map<String, String>> texts(Setting from, Path directory) {
        try (var walk = Files.walk(directory.toRealPath())) {
            var root = directory.toRealPath();
            var files = walk.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .limit(ConfigFile.FILES_MAX + 1L)
                    .toList();
            var texts = new TreeMap<String, String>();
            files.stream()
                    .filter(file -> !Files.isSymbolicLink(file))
                    .forEach(file -> text(from, file)
                            .ifPresent(text -> texts.put(
                                    root.relativize(file).toString().replace(File.separatorChar, '/'), text)));
            return texts.size() == files.size() ? Optional.of(texts) : Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(from, directory);
        }
    }

    private static InvalidTextException unreadable(Setting from, Path file) {
        return from.invalid((Files.exists(file)
                        ? "cannot read '%s'; check its type and permissions"
                        : "needs '%s', which does not exist; create it or correct the path")
                .formatted(file));
    }
}
