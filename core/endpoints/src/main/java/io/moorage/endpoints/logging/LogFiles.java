package io.moorage.endpoints.logging;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps log files from other users of the host, such as the users of tasks. The owner's group may read them. */
public final class LogFiles {
    private static final Set<PosixFilePermission> ALLOWED = PosixFilePermissions.fromString("rw-r-----");

    private LogFiles() {}

    /** Creates the file if it is absent, and restricts it and its rotated parts, {@code NAME.1} and up. */
    public static void createPrivate(Path file) throws IOException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(ALLOWED));
        } catch (FileAlreadyExistsException existing) {
            restrict(file);
        }
        for (int part = 1; Files.exists(Path.of(file + "." + part)); part++) {
            restrict(Path.of(file + "." + part));
        }
    }

    private static void restrict(Path file) {
        try {
            var permissions = Files.getPosixFilePermissions(file);
            if (Files.isRegularFile(file)
                    && permissions.removeIf(one -> one.name().startsWith("OTHERS"))) {
                Files.setPosixFilePermissions(file, permissions);
            }
        } catch (IOException notOurs) {
            // Another user, such as a log rotation service, owns the file and decides who reads it.
        }
    }
}
