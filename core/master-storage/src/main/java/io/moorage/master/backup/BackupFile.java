package io.moorage.master.backup;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.Sha256;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.ZipUnpacking;
import io.moorage.link.Capabilities;
import io.moorage.master.loop.CborChangeCodec;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The state in a backup, before its encryption: a zip archive followed by its SHA-256. The entries are {@code manifest.json}, the registry commands
 * {@code registry/N} in order, and {@code plugins/NAME.zip}. Keys are never included.
 */
public final class BackupFile {
    static final String MANIFEST = "manifest.json";
    private static final int CHECKSUM_BYTES = 32;
    private static final int BUFFER_BYTES = 64 * 1024;

    private BackupFile() {}

    /** The receiver of a backup's registry commands. */
    public interface CommandSink {
        void append(byte[] command) throws IOException, InterruptedException;
    }

    /** Writes a backup of a leader's state. */
    public static void write(ClusterState state, Path pluginDirectory, Instant now, Path file) throws IOException {
        var plugins = BackupPlugins.find(state.decided(), pluginDirectory);
        var manifest = new BackupManifest(
                BackupManifest.VERSION,
                state.live().epoch().orElseThrow().clusterId(),
                now,
                List.copyOf(Capabilities.MASTER),
                plugins.zips().stream().map(zip -> zip.id().value()).toList(),
                plugins.missing());
        var digest = Sha256.newDigest();
        try (var zip = new ZipOutputStream(
                new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(file)), digest))) {
            zip.putNextEntry(new ZipEntry(MANIFEST));
            zip.write(BackupManifest.CODEC.encode(manifest));
            var commands = BackupCommands.of(state, now, new CborChangeCodec()).iterator();
            for (int number = 0; commands.hasNext(); number++) {
                zip.putNextEntry(new ZipEntry("registry/" + number));
                zip.write(commands.next());
            }
            zip.setLevel(Deflater.NO_COMPRESSION); // Plugins are compressed already.
            for (var plugin : plugins.zips()) {
                copy(plugin, zip);
            }
        }
        Files.write(file, digest.digest(), StandardOpenOption.APPEND);
    }

    private static void copy(PluginZip plugin, ZipOutputStream zip) throws IOException {
        zip.putNextEntry(new ZipEntry("plugins/" + plugin.file().getFileName()));
        if (!Sha256.copy(plugin.file(), zip).equals(plugin.sha256())) {
            throw new IOException("Plugin '%s' changed during the backup."
                    .formatted(plugin.id().value()));
        }
    }

    /** Checks every byte of the file and returns its manifest. */
    public static BackupManifest verify(Path file) throws IOException {
        var digest = Sha256.newDigest();
        try (var in = Files.newInputStream(file)) {
            for (long left = Files.size(file) - CHECKSUM_BYTES; left > 0; left -= BUFFER_BYTES) {
                digest.update(in.readNBytes((int) Math.min(left, BUFFER_BYTES)));
            }
            if (!MessageDigest.isEqual(digest.digest(), in.readNBytes(CHECKSUM_BYTES))) {
                throw damaged("its checksum does not match");
            }
        }
        try (var zip = open(file)) {
            var first = zip.getNextEntry();
            if (first == null || !first.getName().equals(MANIFEST)) {
                throw damaged("it has no manifest");
            }
            return BackupManifest.CODEC.decode(read(zip));
        }
    }

    /** Reads a verified backup. */
    public static void extract(Path file, CommandSink registry, Path pluginDirectory)
            throws IOException, InterruptedException {
        try (var zip = open(file)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var name = entry.getName();
                if (name.startsWith("registry/")) {
                    registry.append(read(zip));
                } else if (name.matches("plugins/[^/]*[.]zip")) {
                    var target = pluginDirectory.resolve(name.substring(name.indexOf('/') + 1));
                    copyPlugin(zip, target);
                    DiskFiles.sync(target);
                } else if (!name.equals(MANIFEST)) {
                    throw damaged("it has the unknown entry '%s'".formatted(name));
                }
            }
        }
        DiskFiles.sync(pluginDirectory);
    }

    private static void copyPlugin(ZipInputStream zip, Path target) throws IOException {
        try (var out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            long left = ZipUnpacking.ZIP_BYTES_MAX;
            for (var part = zip.readNBytes(BUFFER_BYTES); part.length > 0; part = zip.readNBytes(BUFFER_BYTES)) {
                left -= part.length;
                if (left < 0) {
                    throw damaged("a plugin is larger than %d MiB".formatted(ZipUnpacking.ZIP_BYTES_MAX >> 20));
                }
                out.write(part);
            }
        }
    }

    static ZipInputStream open(Path file) throws IOException {
        return new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)));
    }

    static byte[] read(ZipInputStream zip) throws IOException {
        var bytes = zip.readNBytes(Registry.COMMAND_BYTES_MAX);
        if (zip.read() >= 0) {
            throw damaged("an entry is too large");
        }
        return bytes;
    }

    private static IOException damaged(String cause) {
        return new IOException("The file is damaged or is not a Moorage backup: %s.".formatted(cause));
    }
}
