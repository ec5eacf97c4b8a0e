package io.moorage.agent.daemon.plugins;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.text.UserText;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An agent's installed plugins on disk: zips of any name, each with its optional {@code ID.properties}. Not thread-safe. */
public final class PluginDirectory {
    static final int SETTINGS_BYTES_MAX = 1024 * 1024;

    private final Path directory;
    private final PluginFolder zips;
    private final List<PluginZip> builtIn;
    private final Map<Path, String> idsByFile = new HashMap<>();

    /**
     * What the directory holds for one plugin ID.
     *
     * @param error why the files are unusable; present if there is no zip
     */
    record Content(List<Path> files, Optional<PluginZip> zip, Map<String, String> settings, Optional<String> error) {
        /** Returns whether the zip is the built-in one, which is not in the directory. */
        boolean builtIn() {
            return files.isEmpty();
        }
    }

    /** A step that must succeed before a change takes effect on disk. */
    interface Activation {
        void run() throws PluginRefusedException;
    }

    /** @param builtIn the zips that count as installed unless the directory has another one with their ID */
    PluginDirectory(Path agentData, List<PluginZip> builtIn) {
        this.builtIn = builtIn;
        directory = of(agentData);
        zips = PluginFolder.quiet(directory);
    }

    /** Returns the plugin directory of an agent. It differs from a master's, because both may use one data directory. */
    public static Path of(Path agentData) {
        return agentData.toAbsolutePath().resolve("agent-plugins");
    }

    /** Returns whether this user can see a plugin in an agent's directory. */
    public static boolean has(Path agentData, String id) {
        return Files.isReadable(of(agentData))
                && new PluginDirectory(agentData, List.of())
                        .scan(false)
                        .filter(found -> found.containsKey(id))
                        .isPresent();
    }

    /** Returns the content by plugin ID, or empty if a zip may still be being written or the directory is unreadable. */
    Optional<SortedMap<String, Content>> scan(boolean patient) {
        if (!zips.look(patient)) {
            return Optional.empty();
        }
        var found = new TreeMap<String, Content>();
        zips.all()
                .forEach(zip ->
                        found.merge(zip.id().value(), content(List.of(zip.file()), zip), PluginDirectory::conflict));
        zips.unreadable()
                .forEach((file, reason) -> found.merge(
                        idsByFile.getOrDefault(
                                file, file.getFileName().toString().replaceFirst("(?<=.)[.]zip$", "")),
                        new Content(List.of(file), Optional.empty(), Map.of(), Optional.of(reason)),
                        PluginDirectory::conflict));
        idsByFile.clear();
        found.forEach((id, content) -> content.files().forEach(file -> idsByFile.put(file, id)));
        builtIn.forEach(zip -> found.computeIfAbsent(zip.id().value(), id -> content(List.of(), zip)));
        return Optional.of(found);
    }

    SortedMap<String, Content> read() throws IOException {
        return scan(false).orElseThrow(() -> new IOException("Cannot list the plugins in '%s'.".formatted(directory)));
    }

    private Content content(List<Path> files, PluginZip zip) {
        try {
            return new Content(files, Optional.of(zip), settings(zip.id().value()), Optional.empty());
        } catch (PluginRefusedException e) {
            return new Content(files, Optional.of(zip), Map.of(), Optional.ofNullable(e.getMessage()));
        }
    }

    private static Content conflict(Content first, Content second) {
        var files =
                Stream.concat(first.files().stream(), second.files().stream()).toList();
        var error = "Several zips have this plugin ID: %s. Delete all but one.".formatted(files);
        return new Content(files, Optional.empty(), Map.of(), Optional.of(error));
    }

    Map<String, String> settings(String id) throws PluginRefusedException {
        var file = settingsFile(id);
        var properties = new Properties();
        try {
            if (Files.notExists(file)) {
                return Map.of();
            }
            if (Files.size(file) > SETTINGS_BYTES_MAX) {
                throw new PluginRefusedException("'%s' is larger than %d bytes.".formatted(file, SETTINGS_BYTES_MAX));
            }
            properties.load(new StringReader(UserText.read(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new PluginRefusedException("Cannot read '%s': %s".formatted(file, e), e);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, key -> properties.getProperty(key, "")));
    }

    /** Stores a zip and its settings if the activation succeeds. Writes them first, so a full disk changes nothing. */
    void store(PluginZip zip, Map<String, String> settings, Activation activation)
            throws IOException, PluginRefusedException {
        var id = zip.id().value();
        var previous = files(id);
        // A copy of the built-in zip would hide that of the next release.
        boolean shipped = builtIn.stream().anyMatch(own -> own.sha256().equals(zip.sha256()));
        var target = shipped ? zip.file() : previous.isEmpty() ? newFile(id) : previous.getFirst();
        var newZip = directory.resolve(".new-zip");
        var newSettings = directory.resolve(".new-settings");
        Files.createDirectories(directory);
        try {
            stage(newZip, out -> Files.copy(zip.file(), out));
            var properties = new Properties();
            properties.putAll(settings);
            stage(newSettings, out -> properties.store(out, null));
            activation.run();
            Files.move(newSettings, settingsFile(id), StandardCopyOption.ATOMIC_MOVE);
            if (!target.equals(zip.file())) {
                Files.move(newZip, target, StandardCopyOption.ATOMIC_MOVE);
            }
            deleteAndSync(previous.stream().skip(shipped ? 0 : 1).toList());
        } finally {
            Files.deleteIfExists(newZip);
            Files.deleteIfExists(newSettings);
        }
    }

    private Path newFile(String id) throws PluginRefusedException {
        var file = directory.resolve(id + ".zip");
        if (idsByFile.size() >= PluginFolder.ZIPS_MAX) {
            throw new PluginRefusedException(
                    "The agent has too many plugins (limit %d).".formatted(PluginFolder.ZIPS_MAX));
        }
        if (Files.exists(file)) {
            throw new PluginRefusedException("'%s' holds a different plugin. Rename that file.".formatted(file));
        }
        return file;
    }

    private interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    private static void stage(Path file, Source source) throws IOException {
        // Settings may hold secrets.
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        Files.deleteIfExists(file);
        try (var channel =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly)) {
            source.writeTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
    }

    void delete(String id) throws IOException {
        deleteAndSync(
                Stream.concat(files(id).stream(), Stream.of(settingsFile(id))).toList());
    }

    private void deleteAndSync(List<Path> files) throws IOException {
        for (var file : files) {
            Files.deleteIfExists(file);
        }
        DiskFiles.sync(directory);
    }

    private List<Path> files(String id) throws IOException {
        var content = read().get(id);
        return content == null ? List.of() : content.files();
    }

    private Path settingsFile(String id) {
        return directory.resolve(id + ".properties");
    }
}
