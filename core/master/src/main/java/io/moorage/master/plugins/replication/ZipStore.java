package io.moorage.master.plugins.replication;

import io.moorage.codec.DiskFiles;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A master's plugin directory, addressed by SHA-256. A marker file records that the registry controls a zip. Without it, a
 * master that missed a removal would take the zip for a new plugin and install it again. Thread-safe.
 */
public final class ZipStore {
    private final Path directory;
    private final PluginFolder folder;

    ZipStore(Path directory) {
        this.directory = directory;
        this.folder = new PluginFolder(directory, LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether the zip is a copy of one that is or was installed. */
    public static boolean isReplica(PluginZip zip) {
        return Files.exists(marker(zip));
    }

    /** Deletes a zip and its marker. */
    public static void delete(PluginZip zip) throws IOException {
        Files.deleteIfExists(zip.file());
        Files.deleteIfExists(marker(zip));
    }

    synchronized Optional<PluginZip> find(String sha256) {
        folder.look(false);
        return folder.zips().stream().filter(zip -> zip.sha256().equals(sha256)).findFirst();
    }

    /** Marks the pinned zips, deletes those that are no longer pinned, and returns the missing hashes. */
    synchronized Set<String> retain(Set<String> pinned) throws IOException {
        var missing = new HashSet<>(pinned);
        folder.look(false);
        for (var zip : folder.zips()) {
            missing.remove(zip.sha256());
            if (pinned.contains(zip.sha256()) && !isReplica(zip)) {
                Files.createFile(marker(zip));
            } else if (!pinned.contains(zip.sha256()) && isReplica(zip)) {
                delete(zip);
            }
        }
        return missing;
    }

    Path newDownload() throws IOException {
        return Files.createTempFile(directory, ".download-", "");
    }

    /** Moves a download into place if it has the expected hash. */
    synchronized PluginZip add(Path download, String sha256) throws IOException, PluginRefusedException {
        var actual = PluginZip.read(download).sha256();
        if (!actual.equals(sha256)) {
            throw new IOException("The zip has SHA-256 %s; expected %s.".formatted(actual, sha256));
        }
        var file = directory.resolve(sha256 + ".zip");
        Files.writeString(marker(file, sha256), "");
        DiskFiles.replaceWith(download, file);
        return PluginZip.read(file);
    }

    private static Path marker(PluginZip zip) {
        return marker(zip.file(), zip.sha256());
    }

    private static Path marker(Path file, String sha256) {
        var key = (file.getFileName() + sha256).getBytes(StandardCharsets.UTF_8);
        return file.resolveSibling(".replica-" + UUID.nameUUIDFromBytes(key));
    }
}
