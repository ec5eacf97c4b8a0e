package io.moorage.agent.daemon.disk;

import io.moorage.api.containerizer.UploadDirectory;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Lists directories without following links. */
public final class Subdirectories {
    private Subdirectories() {}

    /** Returns the directories in {@code parent}, except those of uploads; none if it does not exist. */
    public static List<Path> of(Path parent) throws IOException {
        try {
            return TaskFile.list(parent).stream()
                    .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !UploadDirectory.is(entry))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
