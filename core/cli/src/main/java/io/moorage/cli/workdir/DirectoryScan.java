package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleEntry;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Lists what a directory's bundle contains, in a fixed order. It follows only the links that the user has named. */
final class DirectoryScan {
    /** The time stamps of some file systems are this coarse, so a newer file could change again without a trace. */
    private static final Duration TIME_RESOLUTION = Duration.ofSeconds(2);

    private static final String VENV_MARKER = "/pyvenv.cfg";

    private final Map<String, LocalEntry> entries = new LinkedHashMap<>();
    private final IgnoredPaths ignored = new IgnoredPaths();
    private final Instant settledBefore;
    private final Path root;
    private final Consumer<String> warnings;
    private final boolean unix;

    private List<String> named = List.of();
    private List<String> omittedFromNamed = List.of();

    /** The directory that is being listed, out of which no link may lead. */
    private Path tree;

    private int links;

    private DirectoryScan(Path root, Instant now, Consumer<String> warnings) {
        settledBefore = now.minus(TIME_RESOLUTION);
        this.root = root;
        tree = root;
        this.warnings = warnings;
        unix = root.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Lists a directory, without the {@code omitted} paths unless a {@code .moorignore} includes them again. */
    static List<LocalEntry> of(
            Path directory,
            List<String> omitted,
            Map<String, String> environment,
            Instant now,
            Consumer<String> warnings)
            throws IOException {
        var scan = new DirectoryScan(directory.toRealPath(), now, warnings);
        scan.visit(scan.root, "", Exclusions.of(scan.root, omitted, new Git(environment, warnings)));
        omitted.forEach(scan::addDirectoriesOf);
        return scan.finish();
    }

    /** Lists the selected parts of a directory. */
    static List<LocalEntry> of(
            Selection selection, Map<String, String> environment, Instant now, Consumer<String> warnings)
            throws IOException {
        var scan = new DirectoryScan(selection.root().toRealPath(), now, warnings);
        scan.named = selection.paths();
        scan.omittedFromNamed = selection.omitted();
        for (var path : selection.paths()) {
            scan.addNamed(path, new Git(environment, warnings));
        }
        new TreeMap<>(selection.generated()).forEach(scan::addGenerated);
        return scan.finish();
    }

    /** Lists one file under another name. The user has named it, so no ignore file applies and a link is followed. */
    static List<LocalEntry> ofFile(Path file, String name, Instant now) throws IOException {
        var scan = new DirectoryScan(file.toRealPath(), now, warning -> {});
        scan.addFile(scan.root, name, Files.readAttributes(scan.root, BasicFileAttributes.class));
        return scan.finish();
    }

    /** Lists a directory under other rules than those of git and {@code .moorignore}. */
    static List<LocalEntry> of(Path directory, EntryFilter filter, Instant now, Consumer<String> warnings)
            throws IOException {
        var scan = new DirectoryScan(directory.toRealPath(), now, warnings);
        scan.visit(scan.root, "", filter);
        return scan.finish();
    }

    private List<LocalEntry> finish() {
        ignored.warnings(entries::containsKey).forEach(warnings);
        return List.copyOf(entries.values());
    }

    private void addNamed(String path, Git git) throws IOException {
        var names = List.of(path.split("/", -1));
        for (int count = 1; count <= names.size(); count++) {
            var part = String.join("/", names.subList(0, count));
            var listed = entries.get(part);
            if (listed != null && listed.header().type() == BundleEntry.Type.LINK) {
                var target = Path.of(part).resolveSibling(listed.target() + path.substring(part.length()));
                addNamed(target.normalize().toString().replace(File.separatorChar, '/'), git);
                return;
            }
            if (count < names.size()) {
                addDirectory(part);
            }
        }
        if (entries.containsKey(path)) {
            return;
        }
        var real = root.resolve(path).toRealPath();
        if (!Files.isDirectory(real)) {
            addFile(real, path, Files.readAttributes(real, BasicFileAttributes.class));
            return;
        }
        if (!path.isEmpty()) {
            addDirectory(path);
        }
        tree = real;
        var base = path.isEmpty() ? "" : path + "/";
        var omitted = omittedFromNamed.stream()
                .filter(file -> file.startsWith(base))
                .map(file -> file.substring(base.length()))
                .toList();
        visit(real, base, Exclusions.of(real, omitted, git));
    }

    private void addGenerated(String path, String text) {
        var header = new BundleEntry(BundleEntry.Type.FILE, path, text.getBytes(StandardCharsets.UTF_8).length);
        entries.put(path, new LocalEntry(header, root.resolve(path), text, Optional.of(text)));
    }

    private void addDirectory(String path) {
        var header = new BundleEntry(BundleEntry.Type.DIRECTORY, path, 0);
        entries.putIfAbsent(path, new LocalEntry(header, root.resolve(path), "", Optional.of("")));
    }

    /** A program expects the directories of its outputs where they exist locally, even if their contents are not sent. */
    private void addDirectoriesOf(String output) {
        var path = new StringJoiner("/");
        for (var name : output.split("/", -1)) {
            var relative = path.add(name).toString();
            if (!BundleEntry.isInside(relative)
                    || BundleEntry.isReserved(relative)
                    || !Files.isDirectory(root.resolve(relative), LinkOption.NOFOLLOW_LINKS)) {
                return;
            }
            addDirectory(relative);
        }
    }

    private void visit(Path directory, String base, EntryFilter exclusions) throws IOException {
        List<Path> children;
        try (var listed = Files.list(directory)) {
            children = listed.sorted(Comparator.comparing(Path::toString)).toList();
        }
        for (var child : children) {
            var name = String.valueOf(child.getFileName());
            var attributes = Files.readAttributes(child, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (exclusions.excludes(name, attributes.isDirectory())) {
                if (exclusions.excludesIncidentally(name, attributes.isDirectory())) {
                    ignored.add(child, base + name);
                }
            } else if (EnvFiles.matches(name, attributes.isDirectory()) && !exclusions.requests(name)) {
                ignored.addEnvFile(base + name, exclusions.fileName());
            } else {
                add(child, base + name, attributes, exclusions);
            }
        }
    }

    private void add(Path file, String path, BasicFileAttributes attributes, EntryFilter exclusions)
            throws IOException {
        if (entries.size() >= BundleEntry.ENTRIES_MAX) {
            throw new IOException("it has more than %d files and directories".formatted(BundleEntry.ENTRIES_MAX));
        } else if (path.contains("\uFFFD")) {
            throw new IOException("the name '%s' is not valid in this locale's character set".formatted(path));
        } else if (BundleEntry.isReserved(path)) {
            warnings.accept("Skipped '%s': the name is reserved in a sandbox.".formatted(path));
        } else if (attributes.isDirectory()
                && (!attributes.isOther() || file.toRealPath().equals(file))) { // not a junction on Windows
            addDirectory(path);
            visit(file, path + "/", exclusions.inside(file));
        } else if (attributes.isSymbolicLink()) {
            addLink(file, path, exclusions.fileName());
        } else if (attributes.isRegularFile()) {
            addFile(file, path, attributes);
            if (path.endsWith(VENV_MARKER)) {
                warnings.accept(
                        "The upload includes the virtual environment '%s', which rarely works on another machine. List it in %s."
                                .formatted(
                                        path.substring(0, path.length() - VENV_MARKER.length()),
                                        exclusions.fileName()));
            }
        } else {
            warnings.accept("Skipped '%s': it is not a file, directory or link.".formatted(path));
        }
    }

    private void addLink(Path link, String path, String ignoreFile) throws IOException {
        var parent = Objects.requireNonNull(link.getParent());
        var resolved = parent.resolve(Files.readSymbolicLink(link)).normalize();
        if (!resolved.startsWith(tree)) {
            if (named.stream().noneMatch(one -> (one + "/").startsWith(path + "/"))) {
                warnings.accept(
                        "Skipped the link '%s', which leads out of the directory. Copy its target, or list it in %s."
                                .formatted(path, ignoreFile));
            }
            return;
        }
        if (++links > BundleEntry.LINKS_MAX) {
            throw new IOException("it has more than %d links".formatted(BundleEntry.LINKS_MAX));
        }
        var relative = parent.relativize(resolved).toString().replace(File.separatorChar, '/');
        var target = relative.isEmpty() ? "." : relative;
        var header = new BundleEntry(BundleEntry.Type.LINK, path, target.getBytes(StandardCharsets.UTF_8).length);
        entries.put(path, new LocalEntry(header, link, target, Optional.of(target)));
    }

    /** The time of the last status change reveals edits that keep the size and the modification time. */
    private void addFile(Path file, String path, BasicFileAttributes attributes) throws IOException {
        var more = unix
                ? Files.readAttributes(file, "unix:ctime,mode", LinkOption.NOFOLLOW_LINKS)
                : Map.<String, Object>of();
        var changed = more.get("ctime") instanceof FileTime time ? time : attributes.lastModifiedTime();
        boolean executable = more.get("mode") instanceof Integer mode ? (mode & 0100) != 0 : isScript(file);
        var version = Optional.of(attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS) + " "
                        + changed.to(TimeUnit.NANOSECONDS) + " " + attributes.fileKey())
                .filter(any -> changed.toInstant().isBefore(settledBefore));
        var type = executable ? BundleEntry.Type.EXECUTABLE : BundleEntry.Type.FILE;
        entries.put(path, new LocalEntry(new BundleEntry(type, path, attributes.size()), file, "", version));
    }

    /** Windows has no executable bit. */
    private static boolean isScript(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return in.read() == '#' && in.read() == '!';
        }
    }
}
