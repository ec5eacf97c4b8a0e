package io.moorage.agent.daemon;

import io.moorage.endpoints.FileSteps;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.UUID;

/**
 * Deletes a folder with all that is in it. Links are deleted and not followed, and what is mounted below it is left alone. Others may still write
 * there, so each folder is opened relative to the one above it, as a link that takes its place meanwhile would lead a path elsewhere.
 */
final class FolderRemoval {
    /** Each level is an open file and a call; what lies deeper is first moved up. */
    private static final int DEPTH_MAX = 32;

    private final SecureDirectoryStream<Path> top;
    private final String device;
    private boolean movedUp;

    private FolderRemoval(SecureDirectoryStream<Path> top, String device) {
        this.top = top;
        this.device = device;
    }

    /**
     * Deletes it.
     *
     * @param folder whose parents may be trusted
     * @throws IOException if something could not be deleted; what was deleted before stays so
     */
    static void remove(Path folder) throws IOException {
        try {
            FileSteps.reach(folder, List.of(), (parent, name) -> {
                remove(parent, name);
                return name;
            });
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static void remove(SecureDirectoryStream<Path> parent, Path name) throws IOException {
        var attributes = attributes(parent, name);
        if (!attributes.isDirectory()) {
            parent.deleteFile(name);
            return;
        }
        boolean again = true;
        while (again) {
            try (var top = FileSteps.openDirectory(parent, name)) {
                var removal = new FolderRemoval(top, device(attributes));
                removal.empty(top, 1);
                again = removal.movedUp;
            }
        }
        parent.deleteDirectory(name);
    }

    private void empty(SecureDirectoryStream<Path> folder, int depth) throws IOException {
        for (var entry : folder) {
            try {
                remove(folder, entry, depth);
            } catch (NoSuchFileException e) {
                // somebody else has removed it meanwhile
            }
        }
    }

    private void remove(SecureDirectoryStream<Path> folder, Path entry, int depth) throws IOException {
        var name = entry.getFileName();
        var attributes = attributes(folder, name);
        if (!attributes.isDirectory()) {
            folder.deleteFile(name);
        } else if (!device(attributes).equals(device)) {
            throw new IOException("'%s' is on another file system. Unmount it first.".formatted(entry));
        } else if (depth == DEPTH_MAX) {
            folder.move(name, top, Path.of(UUID.randomUUID().toString()));
            movedUp = true;
        } else {
            try (var inner = FileSteps.openDirectory(folder, name)) {
                empty(inner, depth + 1);
            } catch (AccessDeniedException closed) {
                // An empty directory can be deleted without the right to enter it.
            }
            folder.deleteDirectory(name);
        }
    }

    private static BasicFileAttributes attributes(SecureDirectoryStream<Path> folder, Path name) throws IOException {
        return folder.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
    }

    /** Only the text of its key has it here: {@code (dev=803,ino=12)}. */
    private static String device(BasicFileAttributes attributes) {
        return String.valueOf(attributes.fileKey()).replaceFirst(",.*", "");
    }
}
