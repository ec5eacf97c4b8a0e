package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.UUID;

/** Creates, flushes and deletes the directories that hold volumes' data. Only the agent may write to their parents. Blocks. */
public final class VolumeDirectories {
    private VolumeDirectories() {}

    /** Creates a directory, as a subvolume on btrfs. */
    public static void create(Path directory) throws IOException {
        if (!Subvolumes.create(directory)) {
            Files.createDirectory(directory);
        }
    }

    /** Deletes a tree or a subvolume, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS) && !Subvolumes.delete(directory)) {
            try (var parent = FileHandle.parentOf(directory)) {
                TreeRemoval.remove(parent, FileHandle.nameOf(directory.getFileName()));
            }
        }
    }

    /** Flushes the file system of a directory. */
    public static void sync(Path directory) throws IOException {
        try (var open = FileHandle.directory(directory)) {
            open.syncFileSystem();
        }
    }

    /** Returns whether files in this directory can share their data, by trying it. */
    public static boolean clones(Path scratch) {
        var name = ".probe-" + UUID.randomUUID();
        try (var directory = FileHandle.directory(scratch);
                var original = unnamed(directory, name);
                var clone = unnamed(directory, name);
                var readable = original.openForReading()) {
            original.write(0, ByteBuffer.allocate(FileChunk.PAGE_BYTES));
            return clone.cloneFrom(readable);
        } catch (IOException unusable) {
            return false;
        }
    }

    private static FileHandle unnamed(FileHandle directory, String name) throws IOException {
        var file = directory.openForWriting(name);
        FileCalls.unlinkat(directory.descriptor(), FileCalls.terminated(name), 0);
        return file;
    }
}
