package io.moorage.hosting;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The zips in one directory. A new or changed file is read once two scans have found it unchanged. Not thread-safe. */
public final class PluginFolder {
    /** The maximum number of zips that are read from one directory. */
    public static final int ZIPS_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(PluginFolder.class);

    private final Path folder;
    private final LinkOption[] links;
    private final Level unreadableLevel;
    private SortedMap<Path, Seen> seen = new TreeMap<>();

    /** A file as of the last scan; it has no result until it is stable. */
    private record Seen(long bytes, FileTime modified, Optional<Result> result) {
        boolean sameFile(Seen other) {
            return bytes == other.bytes && modified.equals(other.modified);
        }
    }

    private sealed interface Result {}

    private record Valid(PluginZip zip) implements Result {}

    private record Unreadable(String reason) implements Result {}

    public PluginFolder(Path folder, LinkOption... links) {
        this(folder, Level.WARN, links);
    }

    private PluginFolder(Path folder, Level unreadableLevel, LinkOption... links) {
        this.folder = folder;
        this.unreadableLevel = unreadableLevel;
        this.links = links.clone();
    }

    /** Returns a folder that logs no warning for an unreadable zip. */
    public static PluginFolder quiet(Path folder) {
        return new PluginFolder(folder, Level.DEBUG);
    }

    public Path path() {
        return folder;
    }

    /**
     * Scans the directory. If it cannot be listed, the previous results remain.
     *
     * @param patient whether a new or changed file is left for the next scan, in case it is still being written
     * @return whether the results cover every file
     */
    public boolean look(boolean patient) {
        var now = new TreeMap<Path, Seen>();
        try {
            for (var file : files()) {
                try {
                    now.put(file, look(file, patient));
                } catch (NoSuchFileException e) {
                    LOG.debug("'{}' disappeared while being read.", file, e);
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot list the plugins in '{}': {}", folder, e.toString());
            return false;
        }
        seen = now;
        return now.values().stream().allMatch(file -> file.result().isPresent());
    }

    private Seen look(Path file, boolean patient) throws IOException {
        var fresh = new Seen(Files.size(file), Files.getLastModifiedTime(file), Optional.empty());
        var known = Optional.ofNullable(seen.get(file)).filter(fresh::sameFile);
        if (known.isPresent() && known.get().result().isPresent()) {
            return known.get();
        }
        boolean stable = known.isPresent() || !patient;
        return stable ? new Seen(fresh.bytes(), fresh.modified(), Optional.of(read(file))) : fresh;
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".zip") && Files.isRegularFile(file, links))
                    .sorted()
                    .limit(ZIPS_MAX)
                    .toList();
        }
    }

    private Result read(Path file) {
        try {
            return new Valid(PluginZip.read(file));
        } catch (IOException | PluginRefusedException e) {
            var reason = "Cannot load plugin '%s': %s".formatted(file, e instanceof IOException ? e : e.getMessage());
            LOG.atLevel(unreadableLevel).log("{}", reason);
            return new Unreadable(reason);
        }
    }

    /**
     * Returns the readable zips: those with this build's version, then the others, each by file name. Unpacking a release
     * over an older one leaves the older bundled zips, and callers take the first zip of an ID.
     */
    public List<PluginZip> all() {
        return all(PluginFolder.class.getPackage().getImplementationVersion());
    }

    List<PluginZip> all(@Nullable String buildVersion) {
        var zips = new ArrayList<PluginZip>();
        for (var file : seen.values()) {
            if (file.result().orElse(null) instanceof Valid readable) {
                zips.add(readable.zip());
            }
        }
        zips.sort(Comparator.comparing(zip -> !zip.version().equals(buildVersion)));
        return zips;
    }

    /** Returns the readable zips that are not allocators. */
    public List<PluginZip> zips() {
        return all().stream().filter(zip -> !zip.allocates()).toList();
    }

    public List<PluginZip> allocators() {
        return all().stream().filter(PluginZip::allocates).toList();
    }

    /** Returns the error message for each file that is not a plugin zip. */
    public SortedMap<Path, String> unreadable() {
        var reasons = new TreeMap<Path, String>();
        seen.forEach((file, known) -> {
            if (known.result().orElse(null) instanceof Unreadable unreadable) {
                reasons.put(file, unreadable.reason());
            }
        });
        return reasons;
    }
}
