package io.moorage.cli.workload.prepare;

import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The local files that uv needs to resolve and install requirements. They are as few as possible, because an edit of any of them
 * makes a new environment. The Python client's {@code _requirements.py} has the same rules.
 *
 * @param root the directory that contains everything, and that the upload stands for
 * @param directory the directory in which pip would run, relative to {@code root}
 * @param entry the file with the requirements, relative to {@code root}
 * @param files the content to send by path; empty if there are local packages
 * @param paths the files and directories to send if there are local packages, relative to {@code root}
 * @param projects the local packages that are built from their source
 */
record PythonSource(
        Path root,
        String directory,
        String entry,
        SortedMap<String, byte[]> files,
        List<String> paths,
        List<Path> projects) {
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
            "\\[build-system]|\\b(path|dynamic|find-links)\\s*=|\\bpackage\\s*=\\s*true|uv\\.workspace|\\bworkspace\\s*=|file:|\\burl\\s*=\\s*[\"']\\.");
    private static final Pattern ABOVE = Pattern.compile("[\"':]\\.\\.[/\"']|\\bworkspace\\s*=");

    /**
     * Reads the files.
     *
     * @param base the directory in which pip would run
     * @throws IOException with the cause as a sentence
     */
    static PythonSource read(Path base, Path file) throws IOException {
        var name = String.valueOf(file.getFileName());
        var text = text(file);
        var directory = file.resolveSibling("");
        var widest = file.startsWith(base) ? base : directory;
        var files = new TreeMap<Path, byte[]>();
        var packages = new LocalPackages();
        String toml;
        if (name.endsWith(".py")) {
            toml = metadata(file, text);
            files.put(file, toml.getBytes(StandardCharsets.UTF_8));
            addExisting(directory, List.of(name + ".lock"), files);
        } else if (name.equals("pyproject.toml") || name.equals("uv.lock")) {
            toml = text(directory.resolve("pyproject.toml"));
            addExisting(directory, List.of("pyproject.toml", "uv.lock"), files);
            packages.addProject(directory);
            var workspace = workspaceOf(directory);
            if (workspace.isPresent()) {
                packages.addProject(workspace.get());
                addExisting(workspace.get(), List.of("uv.lock", "uv.toml"), files);
                toml += "\nworkspace = true";
            }
        } else {
            boolean local = addRequirements(widest, file, files, packages);
            local |= addSettings(widest, files, packages);
            return of(widest, file, files, packages, local);
        }
        packages.addToml(toml, directory);
        boolean local = addSettings(directory, files, packages);
        local |= LOCAL_TOML.matcher(toml).find();
        return of(local && ABOVE.matcher(toml).find() ? widest : directory, file, files, packages, local);
    }

    private static PythonSource of(
            Path directory, Path entry, SortedMap<Path, byte[]> files, LocalPackages packages, boolean local)
            throws IOException {
        var needed = new ArrayList<>(files.keySet());
        needed.add(directory);
        if (local) {
            needed.addAll(packages.projects());
            needed.addAll(packages.files());
        }
        var root = Stream.iterate(directory, Objects::nonNull, Path::getParent)
                .filter(candidate -> needed.stream().allMatch(path -> path.startsWith(candidate)))
                .findFirst()
                .orElseThrow(() -> new IOException("The requirements name files on several drives."));
        var contents = new TreeMap<String, byte[]>();
        if (!local) {
            files.forEach((path, content) -> contents.put(relative(root, path), content));
        }
        return new PythonSource(
                root,
                relative(root, directory),
                relative(root, entry),
                contents,
                local ? needed.stream().map(path -> relative(root, path)).toList() : List.of(),
                local ? List.copyOf(packages.projects()) : List.of());
    }

    /** As in uv, only the nearest project above can be the workspace. It has the lock of all its members. */
    private static Optional<Path> workspaceOf(Path project) throws IOException {
        for (var above = project.getParent(); above != null; above = above.getParent()) {
            var file = above.resolve("pyproject.toml");
            if (Files.isRegularFile(file)) {
                return text(file).contains("uv.workspace") ? Optional.of(above) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Adds {@code uv.toml}, and returns whether it names local packages. */
    private static boolean addSettings(Path directory, SortedMap<Path, byte[]> files, LocalPackages packages)
            throws IOException {
        addExisting(directory, List.of("uv.toml"), files);
        var file = directory.resolve("uv.toml");
        int before = packages.files().size();
        packages.addToml(files.containsKey(file) ? text(file) : "", directory);
        return packages.files().size() > before;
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
    private static boolean addRequirements(Path base, Path file, SortedMap<Path, byte[]> files, LocalPackages packages)
            throws IOException {
        if (files.containsKey(file)) {
            return false;
        }
        if (files.size() == FILES_MAX) {
            throw new IOException("The requirements include more than %d files.".formatted(FILES_MAX));
        }
        files.put(file, content(file));
        boolean local = false;
        for (var raw : text(file).replaceAll("\\\\\\r?\\n", " ").lines().toList()) {
            var line = raw.replaceFirst("(^|\\s)#.*", "").strip();
            var include = INCLUDE.matcher(line);
            var rest = NOT_LOCAL.matcher(line).replaceAll("");
            if (include.matches()) {
                local |= !include.group(1).contains("://")
                        && addRequirements(base, sibling(file, include.group(1)), files, packages);
            } else if (LOCAL_LINE.matcher(rest.replaceFirst("\\s--hash.*", "")).find()) {
                local = true;
                packages.addLine(rest, base, file);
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

    private static void addExisting(Path directory, List<String> names, SortedMap<Path, byte[]> files)
            throws IOException {
        for (var name : names) {
            if (Files.exists(directory.resolve(name))) {
                files.put(directory.resolve(name), content(directory.resolve(name)));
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
    static String text(Path file) throws IOException {
        return UserText.decode(content(file));
    }

    static String relative(Path root, Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }
}
