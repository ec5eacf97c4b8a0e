package io.moorage.master.backup;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An object of a backup is missing or unreadable, although the store responds. */
public final class DamagedBackupException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedBackupException(String key, String condition, @Nullable Throwable cause) {
        super("Object '%s' %s.".formatted(key, condition), cause);
    }
}
