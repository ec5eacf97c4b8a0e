package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.hosting.ApiLinkage;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import io.moorage.hosting.UnpackedZips;
import io.moorage.master.plugins.replication.ZipStore;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.plugins.status.PluginActionException;
import io.moorage.master.plugins.status.PluginSource;
import io.moorage.master.plugins.status.PluginStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All zips that there are: the operator's and those that are brought along. Used by one thread. */
final class PluginZips implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginZips.class);

    private final PluginHost host;
    private final UnpackedZips unpacked;
    private final Map<PluginZip, Optional<String>> linkage = new HashMap<>();
    private final PluginFolder operators;
    private final List<PluginFolder> brought;
    private final Map<PluginId, PluginZip> bundled = new LinkedHashMap<>();

    PluginZips(PluginHost host, PluginHostConfig config) {
        this.host = host;
        this.unpacked = new UnpackedZips(config.unpackDir());
        this.operators = new PluginFolder(config.pluginsDir(), LinkOption.NOFOLLOW_LINKS);
        this.brought = config.bundledDirs().stream()
                .map(dir -> new PluginFolder(dir, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** The first look at all folders; of those brought along the only one. */
    void load() {
        brought.forEach(folder -> {
            folder.look(false);
            folder.zips().forEach(zip -> bundled.putIfAbsent(zip.id(), zip));
        });
        operators.look(false);
    }

    /** Looks at the operator's folder again. */
    void look() {
        operators.look(true);
    }

    /** Where the operator's zips are. */
    Path path() {
        return operators.path();
    }

    /** The operator's, by file name; several may have one id. */
    List<PluginZip> operators() {
        return operators.zips();
    }

    /** One zip an id, in the order of the folders. */
    Map<PluginId, PluginZip> bundled() {
        return bundled;
    }

    List<PluginStatus> unreadable() {
        var rows = new ArrayList<PluginStatus>();
        brought.forEach(folder -> rows.addAll(unreadable(folder, true)));
        rows.addAll(unreadable(operators, false));
        return rows;
    }

    private static List<PluginStatus> unreadable(PluginFolder folder, boolean isBundled) {
        return folder.unreadable().entrySet().stream()
                .map(file -> PluginStatus.unreadable(file.getKey(), isBundled, file.getValue()))
                .toList();
    }

    /** Deletes the operator's file of that name if it is a zip that cannot be read; tells how it was listed. */
    Optional<PluginStatus> deleteUnreadable(String name) throws IOException {
        var row = unreadable(operators, false).stream()
                .filter(status -> Path.of(status.source()).endsWith(name))
                .findFirst();
        if (row.isPresent()) {
            Files.deleteIfExists(Path.of(row.get().source()));
            operators.look(true);
        }
        return row;
    }

    /** The zip as it runs where the registry wants it. */
    PluginSource source(PluginZip zip, boolean isBundled) {
        return source(zip, isBundled, host.led().outOfProcess(zip.id()), SettingChanges.NONE);
    }

    PluginSource source(PluginZip zip, boolean isBundled, boolean outOfProcess, SettingChanges changes) {
        var settings = host.led().settings(zip.id(), changes);
        return outOfProcess || !isBundled
                ? new ChildSource(zip, unpacked, isBundled, host, settings)
                : new ZipSource(zip, unpacked, settings);
    }

    /** The same zip once more, in the master or out of it. */
    PluginSource again(PluginSource zipped, boolean outOfProcess, SettingChanges changes)
            throws PluginActionException, IOException {
        var file = switch (zipped) {
            case ZipSource source -> source.zip().file();
            case ChildSource source -> source.zip().file();
            default ->
                throw new PluginActionException(
                        RefusalCode.CALLER_STALE,
                        "Cannot restart plugin '%s': it was loaded from '%s', not from a zip on this host. Restart it there."
                                .formatted(zipped.id().value(), zipped.name()));
        };
        try {
            var zip = PluginZip.read(file);
            if (!zipped.bundled() && !zip.sha256().equals(zipped.sha256())) {
                throw new PluginActionException(
                        RefusalCode.CALLER_STALE,
                        "Cannot restart plugin '%s': '%s' has SHA-256 %s, but the installed version has %s. To use the new zip, run: moor plugin install %s."
                                .formatted(zip.id().value(), zip.file(), zip.sha256(), zipped.sha256(), zip.file()));
            }
            return source(zip, zipped.bundled(), outOfProcess, changes);
        } catch (PluginRefusedException e) {
            throw new PluginActionException(RefusalCode.CALLER_STALE, String.valueOf(e.getMessage()));
        }
    }

    /** The operator's zip of that plain name, if it has these bytes. */
    PluginZip named(String name, String sha256) throws PluginActionException, IOException {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._+-]{0,199}\\.zip")) {
            throw new PluginActionException(
                    RefusalCode.CALLER_INVALID,
                    "'file' must be the name of a zip in '%s', using only letters, digits and . _ + -; got '%s'."
                            .formatted(operators.path(), name));
        }
        var file = operators.path().resolve(name);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new PluginActionException(
                    RefusalCode.CALLER_NOT_FOUND,
                    "File '%s' not found. Copy it there first, or run 'moor plugin install FILE' on this host."
                            .formatted(file));
        }
        try {
            var zip = PluginZip.read(file);
            if (zip.allocates()) {
                throw new PluginActionException(
                        RefusalCode.CALLER_INVALID,
                        "Cannot install '%s' while the master is running: '%s' is an allocator. Put the zip in '%s' and start the master with --allocator %s."
                                .formatted(
                                        name,
                                        zip.id().value(),
                                        operators.path(),
                                        zip.id().value()));
            }
            if (!zip.sha256().equalsIgnoreCase(sha256)) {
                throw new PluginActionException(
                        RefusalCode.CALLER_STALE,
                        "'%s' has SHA-256 %s; expected %s. Copy the file again.".formatted(file, zip.sha256(), sha256));
            }
            ApiLinkage.check(zip);
            return zip;
        } catch (PluginRefusedException e) {
            throw new PluginActionException(
                    RefusalCode.CALLER_INVALID, "Cannot install '%s': %s".formatted(name, e.getMessage()));
        }
    }

    /** Returns why a zip that no one has installed is not installed automatically, if there is a reason. */
    Optional<String> rejection(PluginZip zip) {
        if (host.led().removed(zip.id())) {
            return Optional.of(
                    "The plugin was removed, but its zip is on this master. Delete it with 'moor plugin remove %s', or run 'moor plugin install %s'."
                            .formatted(zip.id().value(), zip.file()));
        }
        linkage.keySet().retainAll(Set.copyOf(operators.zips()));
        return linkage.computeIfAbsent(zip, PluginZips::linkageProblem);
    }

    private static Optional<String> linkageProblem(PluginZip zip) {
        try {
            ApiLinkage.check(zip);
            return Optional.empty();
        } catch (IOException | PluginRefusedException e) {
            return Optional.of("Cannot load plugin '%s': %s".formatted(zip.id().value(), e.getMessage()));
        }
    }

    /** Deletes zips of the operator; false if one could not be. */
    boolean delete(PluginId id, Predicate<PluginZip> which) {
        operators.look(false);
        try {
            for (var zip : operators.zips()) {
                if (zip.id().equals(id) && which.test(zip)) {
                    ZipStore.delete(zip);
                }
            }
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot delete a zip of plugin '{}'.", id.value(), e);
            return false;
        } finally {
            operators.look(true);
        }
    }

    @Override
    public void close() {
        unpacked.close();
    }
}
