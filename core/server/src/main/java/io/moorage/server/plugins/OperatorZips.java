package io.moorage.server.plugins;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterAddress;
import io.moorage.codec.DiskFiles;
import io.moorage.codec.Sha256;
import io.moorage.hosting.PluginFolder;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The folder of an operator's zips that a master of this host looks at: {@code DATA/plugins}. */
public record OperatorZips(Path folder) {
    private static final String PLAIN_NAME = "[A-Za-z0-9][A-Za-z0-9._+-]{0,150}\\.zip";
    private static final int SHORT = 8;

    /**
     * A zip in the folder.
     *
     * @param fresh whether it was put there just now
     */
    public record Copied(Path file, String sha256, boolean fresh) {
        public String name() {
            return file.getFileName().toString();
        }

        /** Takes it away again, unless it was there before. */
        public void undo() {
            if (fresh) {
                try {
                    Files.deleteIfExists(file);
                } catch (IOException e) {
                    throw FailedException.refused(
                            "Cannot clean up '%s'.".formatted(file),
                            e.toString(),
                            "Delete the file manually, or the master will load it.");
                }
            }
        }
    }

    /** That of the master at an address; its data must be on this host. */
    public static OperatorZips of(MasterAddress master, Optional<Path> data, Invocation invocation) {
        var folder = data.or(() -> CurrentMaster.read(invocation).map(CurrentMaster::data))
                .map(dir -> masterData(dir, master))
                .filter(dir -> port(dir).equals(Optional.of(master.port())));
        return folder.map(dir -> new OperatorZips(dir.resolve("plugins")))
                .orElseThrow(
                        () -> FailedException.refused(
                                "Cannot copy the zip to the master at %s.".formatted(master),
                                data.map(dir ->
                                                "'%s' is not that master's data directory: ports.json is missing or lists a different port."
                                                        .formatted(dir))
                                        .orElse(
                                                "That master was not started by the most recent 'moor up' on this host."),
                                "Run this on the master's host and pass its data directory with --data DIR; clients cannot upload zips."));
    }

    /** Returns the directory of the master in a data directory, alone or as part of {@code moor up}. */
    static OperatorZips in(Path data) {
        return new OperatorZips(masterData(data).resolve("plugins"));
    }

    /** Returns whether a data directory belongs to a master, alone or as part of {@code moor up}. */
    static boolean hasMaster(Path data) {
        return port(masterData(data)).isPresent();
    }

    /** Returns whether a master in this data directory has an installed zip of the plugin. */
    static boolean hasPlugin(Path data, String id) {
        var zips = PluginFolder.quiet(masterData(data).resolve("plugins"));
        zips.look(false);
        return zips.zips().stream().anyMatch(zip -> zip.id().value().equals(id));
    }

    private static Path masterData(Path data, MasterAddress master) {
        var local = new LocalMasters(data);
        int index = local.read().indexOf(master);
        return index < 0 ? masterData(data) : local.directory(index);
    }

    private static Path masterData(Path data) {
        // A master whose first start failed has no ports.json.
        return Files.exists(data.resolve("ports.json")) || Files.exists(data.resolve("master.pid"))
                ? data
                : data.resolve("master");
    }

    private static Optional<Integer> port(Path dir) {
        try {
            return Optional.of(new ObjectMapper()
                    .readTree(Files.readString(dir.resolve("ports.json")))
                    .path("http")
                    .asInt());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Puts a copy there, whole or not at all, and safe on disk. */
    public Copied copy(Path file) {
        try {
            Files.createDirectories(folder);
            Path temporary = Files.createTempFile(folder, ".installing-", "");
            try {
                String sha256 = copy(file, temporary);
                giveToMaster(folder);
                giveToMaster(temporary);
                var plain = folder.resolve(plainName(file, sha256));
                if (Files.exists(plain) && Files.mismatch(plain, temporary) < 0) {
                    return new Copied(plain, sha256, false);
                }
                var target = Files.exists(plain) ? withSum(plain, sha256) : plain;
                Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
                DiskFiles.sync(folder);
                return new Copied(target, sha256, true);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (NoSuchFileException none) {
            throw FailedException.refused(
                    "Cannot install '%s'.".formatted(file),
                    "File '%s' does not exist.".formatted(none.getFile()),
                    "Specify a plugin zip file.");
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot copy '%s' to '%s'.".formatted(file, folder),
                    e.toString(),
                    "Check that the source is a regular file and that the disk has free space.");
        }
    }

    /** Lets a master that runs as its own user read and delete what root installs. */
    private void giveToMaster(Path path) throws IOException {
        if (Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0)) {
            var master = Files.getAttribute(folder.resolveSibling("."), "unix:uid");
            Files.setAttribute(path, "unix:uid", master, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private static String plainName(Path file, String sha256) {
        var name = String.valueOf(file.getFileName());
        return name.matches(PLAIN_NAME) ? name : "plugin-%s.zip".formatted(sha256.substring(0, SHORT));
    }

    /** Another version under the same name does not overwrite what runs. */
    private static Path withSum(Path plain, String sha256) {
        var name = plain.getFileName().toString();
        return plain.resolveSibling(
                "%s-%s.zip".formatted(name.substring(0, name.length() - ".zip".length()), sha256.substring(0, SHORT)));
    }

    private static String copy(Path from, Path to) throws IOException {
        try (var out = FileChannel.open(to, StandardOpenOption.WRITE)) {
            var sha256 = Sha256.copy(from, Channels.newOutputStream(out));
            out.force(true);
            return sha256;
        }
    }
}
