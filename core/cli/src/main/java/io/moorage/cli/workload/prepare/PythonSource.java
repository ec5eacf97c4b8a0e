package io.moorage.cli.workload.prepare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The local files that uv needs to resolve and install requirements. They are as few as possible, because an edit of any of them
 * makes a new environment. The Python client's {@code _requirements.py} has the same rules.
 *
 * @param entry the file with the requirements, relative to {@code root}
 * @param files the content to send by path; empty if there are local packages, so that all of {@code root} is sent
 */
record PythonSource(Path root, String entry, SortedMap<String, byte[]> files) {
    static final int FILES_MAX = 100;
    static final int FILE_BYTES_MAX = 16 << 20;

    private static final Pattern INCLUDE =
            Pattern.compile("(?:-r|-c|--requirement(?=[\\s=])|--constraint(?=[\\s=]))[\\s=]*[\"']?([^\"']+)[\"']?");

    /** URLs, the agent's paths and markers. */
    private static final Pattern NOT_LOCAL =
            Pattern.compile("(?<![\\w+])(?!file://\\$)[\\w+]++://\\S*|(?<![^\\s=])/\\S*|;.*");

    private static final Pattern LOCAL_LINE = Pattern.compile(
            "^(-e|--editable|-f|--find-links)[\\s=]*[^\\s=]|(^|[\\s@])\\.|/|file:|\\.(whl|zip|tar\\.gz)\\s*$");
    private static final Pattern LOCAL_TOML = Pattern.compile(
            "\\[build-system]|\\b(path|dynamic|find-links)\\s*=|\\bpackage\\s*=\\s*true|uv\\.workspace|\\bworkspace\\s*=|file:");
    private static final Pattern ABOVE = Pattern.compile("[\"':]\\.\\.[/\"']|\\bworkspace\\s*=");

    /**
     * Reads the files.
     *
     * @param base the directory in which pip would run
     * @throws IOException with the cause as a sentence
     */
    static PythonSource read(Path base, Path file) throws IOException {
        var name = String.valueOf(file.getFileName());
        var content = content(file);
        var directory = file.resolveSibling("");
        var widest = file.startsWith(base) ? base : directory;
        var files = new TreeMap<String, byte[]>();
        String toml;
        if (name.endsWith(".py")) {
            toml = metadata(file, text(content));
            files.put(name, toml.getBytes(StandardCharsets.UTF_8));
            addExisting(directory, List.of(name + ".lock", "uv.toml"), files);
        } else if (name.equals("pyproject.toml") || name.equals("uv.lock")) {
            toml = text(content(directory.resolve("pyproject.toml")));
            addExisting(directory, List.of("pyproject.toml", "uv.lock", "uv.toml"), files);
        } else {
            boolean local = addRequirements(widest, file, files);
            addExisting(widest, List.of("uv.toml"), files);
            return new PythonSource(widest, relative(widest, file), local ? new TreeMap<>() : files);
        }
        if (!LOCAL_TOML.matcher(toml).find()) {
            return new PythonSource(directory, name, files);
        }
        var root = ABOVE.matcher(toml).find() ? widest : directory;
        return new PythonSource(root, relative(root, file), new TreeMap<>());
    }

    /** Returns the block of inline metadata (PEP 723) alone, so that an edit of the code keeps the environment. */
    private static String metadata(Path script, String text) throws IOException {
        var block = text.lines()
                .map(String::stripTrailing)
                .dropWhile(line -> !line.equals("# /// script"))
                .takeWhile(line -> line.startsWith("#"))
                .toList();
        if (!block.contains("# ///")) {
            throw new IOException(
                    "'%s' has no inline metadata, which begins with the line '# /// script' and ends with '# ///'."
                            .formatted(script));
        }
        return block.subList(0, block.lastIndexOf("# ///") + 1).stream().collect(Collectors.joining("\n", "", "\n"));
    }

    /** Adds a requirements file and those that it includes, and returns whether any of them names a local package. */
    private static boolean addRequirements(Path root, Path file, SortedMap<String, byte[]> files) throws IOException {
        if (!file.startsWith(root)) {
            throw new IOException("The included file '%s' is outside '%s'.".formatted(file, root));
        }
        if (files.containsKey(relative(root, file))) {
            return false;
        }
        if (files.size() == FILES_MAX) {
            throw new IOException("The requirements include more than %d files.".formatted(FILES_MAX));
        }
        var content = content(file);
        files.put(relative(root, file), content);
        boolean local = false;
        for (var raw : text(content).replaceAll("\\\\\\r?\\n", " ").lines().toList()) {
            var line = raw.replaceFirst("(^|\\s)#.*", "").strip();
            var include = INCLUDE.matcher(line);
            if (!include.matches()) {
                local |= LOCAL_LINE
                        .matcher(NOT_LOCAL.matcher(line).replaceAll(""))
                        .find();
            } else if (!include.group(1).contains("://")) {
                local |= addRequirements(root, sibling(file, include.group(1)), files);
            }
        }
        return local;
    }

    private static Path sibling(Path file, String name) throws IOException {
        try {
            return file.resolveSibling(name).normalize();
        } catch (InvalidPathException e) {
            throw new IOException("'%s' includes an invalid path: %s.".formatted(file, e.getReason()), e);
        }
    }

    private static void addExisting(Path directory, List<String> names, SortedMap<String, byte[]> files)
            throws IOException {
        for (var name : names) {
            if (Files.exists(directory.resolve(name))) {
                files.put(name, content(directory.resolve(name)));
            }
        }
    }

    private static byte[] content(Path file) throws IOException {
        if (Files.notExists(file)) {
            throw new IOException("'%s' does not exist.".formatted(file));
        }
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > FILE_BYTES_MAX) {
            throw new IOException("'%s' is not a readable file of at most 16 MiB.".formatted(file));
        }
        return Files.readAllBytes(file);
    }

    /** PowerShell writes the output of {@code pip freeze} in UTF-16. */
    private static String text(byte[] content) {
        boolean wide = content.length > 0 && Byte.toUnsignedInt(content[0]) >= 0xFE;
        return new String(content, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    private static String relative(Path root, Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }
}
