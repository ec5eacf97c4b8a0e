package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.TaskCli;
import io.moorage.api.Blob;
import io.moorage.api.TaskToken;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The files of a {@link TaskToken}. The whole directory is mounted, so that a container sees each file replaced atomically. */
record TokenDirectory(Path path) {
    /** The directory stays the agent's, so that a task of another user cannot put links into it. */
    void create(Blob value, boolean image, Optional<HostUser> user) throws IOException {
        Files.setPosixFilePermissions(Files.createDirectory(path), PosixFilePermissions.fromString("rwxr-xr-x"));
        for (var entry : TaskToken.files(value).entrySet()) {
            var draft = draft(entry.getValue());
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(image ? "r--r--r--" : "r--------"));
            if (user.isPresent()) {
                user.get().own(draft);
            }
            Files.move(draft, path.resolve(entry.getKey()));
        }
        if (!image) {
            var draft = draft(TaskCli.script());
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("r-xr-xr-x"));
            Files.move(draft, path.resolve(TaskToken.CLI));
        }
    }

    void replace(Blob value) throws IOException {
        for (var entry : TaskToken.files(value).entrySet()) {
            var file = path.resolve(entry.getKey());
            var draft = draft(entry.getValue());
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(file));
                Files.setOwner(draft, Files.getOwner(file));
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Path draft(String text) throws IOException {
        var draft = path.resolve(".new");
        Files.deleteIfExists(draft);
        Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var out = Channels.newOutputStream(TaskFile.OPENER.write(draft, StandardOpenOption.WRITE))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return draft;
    }
}
