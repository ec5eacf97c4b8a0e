package io.moorage.server.setup;

import io.moorage.api.store.ObjectStore;
import io.moorage.codec.DiskFiles;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.StoreZips;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.options.ConfigText;
import io.moorage.server.options.HostVerb;
import io.moorage.server.plugins.InstallableZip;
import io.moorage.server.setup.host.HostFile;
import io.moorage.server.setup.host.ServiceUsers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The store of a master that is being set up. An object in it names the cluster. It keeps a new cluster out of another's
 * store, and shows that all masters have the same one.
 */
final class ClusterStore {
    private static final String MARKER = "cluster/fingerprint";
    private static final int MARKER_BYTES_MAX = 256;
    /** The master's unit hides these directories, or makes them read-only. */
    private static final List<String> INACCESSIBLE =
            List.of("/root", "/home", "/run/user", "/tmp", "/var/tmp", "/usr", "/etc", "/boot");

    private final ServiceSetup master;
    private final String fingerprint;
    private final String location;
    private final Optional<Path> directory;
    private boolean claimed;

    private interface StoreCall<T> {
        T apply(ObjectStore store) throws IOException;
    }

    ClusterStore(ServiceSetup master, String fingerprint) {
        this.master = master;
        this.fingerprint = fingerprint;
        location = StoreLocations.normalized(master.config.get("archive").orElseThrow());
        directory = location.contains("://") ? Optional.empty() : Optional.of(Path.of(location));
    }

    void check(boolean hasRun, boolean joins) throws IOException {
        var backups = master.config.get("backups").orElseThrow();
        if (StoreLocations.isLocal(backups)) {
            master.warnings.add(
                    "The store '%s' is not on a known network file system. If it is on this host's disk, only the copy that an agent on a second host keeps survives the loss of this host. Pass --store with a shared directory or s3://BUCKET/PREFIX."
                            .formatted(backups));
        }
        var previous = new ConfigText(master.previousConfig).get("archive").map(StoreLocations::normalized);
        boolean moves = hasRun && previous.isPresent() && !previous.get().equals(location);
        // An outage of the store must not block other changes.
        claimed = hasRun && master.wasSetUp() && previous.isPresent() && !moves;
        if (claimed) {
            return;
        }
        if (directory.isPresent()
                && master.layout.isSystem()
                && INACCESSIBLE.stream().anyMatch(directory.get()::startsWith)) {
            throw master.rejection(
                    "The master's service cannot write to '%s'.".formatted(location),
                    "Choose a --store below /srv, /mnt or /var/lib.");
        }
        if (directory.isPresent()
                && master.layout.isSystem()
                && ServiceUsers.isRoot()
                && !rootCanWrite(directory.get())) {
            throw master.rejection(
                    "Root cannot create files of its own in '%s'.".formatted(location),
                    "Mount it for writing. With NFS, export it with the option no_root_squash.");
        }
        var owner = readMarker();
        claimed = owner.isPresent();
        if (claimed && !owner.get().equals(fingerprint)) {
            throw master.rejection(
                    "The store belongs to another cluster.",
                    "To bring that cluster back, run 'moor restore --from STORE' first. For a new cluster, choose another --store.");
        }
        if (!claimed && moves) {
            throw master.rejection(
                    "The new store lacks the uploads and logs of the old one.",
                    "Copy everything in '%s' there, including the file '%s' that 'moor setup' wrote, and retry."
                            .formatted(previous.get(), MARKER));
        }
        if (!claimed && joins && !hasRun) {
            throw master.rejection(
                    "The cluster's store is not at '%s' on this host, and all masters must share it."
                            .formatted(location),
                    "Mount it there, or first run 'moor setup --store' on the other masters with a shared directory or s3://BUCKET/PREFIX.");
        }
        checkDirectory(previous.isEmpty());
    }

    /** By default, an NFS server treats root as an unprivileged user. */
    private static boolean rootCanWrite(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return rootCanWrite(
                    Objects.requireNonNull(directory.toAbsolutePath().getParent()));
        }
        if (!Files.isWritable(directory)) {
            return false;
        }
        var probe = Files.createTempFile(directory, ".moor-setup", "");
        try {
            return ServiceUsers.ownerId(probe) == 0;
        } finally {
            Files.delete(probe);
        }
    }

    private void checkDirectory(boolean isNew) throws IOException {
        if (directory.isEmpty() || !Files.exists(directory.get())) {
            return;
        }
        boolean restored = Files.exists(master.data().resolve("restored"));
        try (var entries = Files.list(directory.get())) {
            if (isNew && !claimed && !restored && entries.anyMatch(entry -> !entry.endsWith("lost+found"))) {
                throw master.rejection(
                        "'%s' has other files, and the master would become their owner.".formatted(location),
                        "Pass --store %s/moorage.".formatted(location));
            }
        }
        var user = master.service.user();
        if (master.layout.isSystem()
                && ownerId().isPresent()
                && ServiceUsers.exists(user)
                && !Files.getOwner(directory.get()).getName().equals(user)) {
            throw master.rejection(
                    "The store belongs to user ID %d, but this host's user '%s' has another."
                            .formatted(ownerId().get(), user),
                    "All masters need the same ID. Run 'usermod --uid %d %s', or change the store's owner if no other master uses it."
                            .formatted(ownerId().get(), user));
        }
    }

    /** Returns the ID that the master's user needs to share the directory with other hosts. */
    Optional<Integer> ownerId() throws IOException {
        return directory.filter(Files::exists).isEmpty()
                ? Optional.empty()
                : Optional.of(ServiceUsers.ownerId(directory.get())).filter(id -> id != 0);
    }

    Optional<Path> markerFile() {
        return directory.map(path -> path.resolve(MARKER));
    }

    private Optional<String> readMarker() throws IOException {
        try {
            return Optional.of(
                    directory.isPresent()
                            ? Files.readString(directory.get().resolve(MARKER))
                            : new String(
                                    callPlugin(store -> store.read(MARKER, 0, MARKER_BYTES_MAX)),
                                    StandardCharsets.UTF_8));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    void claim() throws IOException, InterruptedException {
        if (directory.isPresent()) {
            if (!claimed) {
                HostFile.text(directory.get().resolve(MARKER), fingerprint, HostFile.Access.PUBLIC)
                        .write(Optional.empty());
            }
            if (master.layout.isSystem() && Files.exists(directory.get().resolve(MARKER))) {
                ServiceUsers.giveTo(master.service.user(), directory.get());
            }
        } else if (!claimed) {
            claimed = callPlugin(store -> {
                store.put(
                        MARKER,
                        new ByteArrayInputStream(fingerprint.getBytes(StandardCharsets.UTF_8)),
                        fingerprint.length());
                return true;
            });
        }
    }

    /** Loads only shipped plugins, because this runs as root and the master's user can write the installed ones. */
    private <T> T callPlugin(StoreCall<T> call) throws IOException {
        var command = master.command();
        ConfigFile.check(command, master.layout.config(master.service), master.config.text());
        var temporary = Files.createTempDirectory("moor-setup");
        try {
            var zip = InstallableZip.shipped(location.substring(0, location.indexOf(':')), master.invocation);
            var installed = Files.createDirectory(temporary.resolve("plugins"));
            Files.copy(zip.file(), installed.resolve("store.zip"));
            try (var zips = StoreZips.open(
                    location,
                    installed,
                    List.of(),
                    temporary.resolve("unpacked"),
                    command.<HostVerb>getCommand().pluginSettings())) {
                return call.apply(zips.store());
            }
        } finally {
            DiskFiles.deleteTree(temporary);
        }
    }
}
