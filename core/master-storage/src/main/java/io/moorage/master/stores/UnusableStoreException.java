package io.moorage.master.stores;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;

/** A failure of a store that lasts until an operator acts. The message names no location, so tenants may see it. */
public final class UnusableStoreException extends IOException {
    private static final long serialVersionUID = 1L;

    static final String FULL = "The masters' store is full. Ask an operator to free space.";

    static final String MOVED = "The masters' store was moved during the upload. Retry.";

    public UnusableStoreException(String message) {
        super(message);
    }

    private UnusableStoreException(String message, IOException cause) {
        super(message, cause);
    }

    /** Returns the error, or an instance of this class for a lasting one. Java reports most of those only as the system's text. */
    static IOException classify(IOException error) {
        if (error instanceof UnusableStoreException) {
            return error;
        }
        var text = String.valueOf(error instanceof FileSystemException file ? file.getReason() : error.getMessage());
        if (text.contains("No space left on device") || text.contains("Disk quota exceeded")) {
            return new UnusableStoreException(FULL, error);
        }
        if (text.contains("Read-only file system")) {
            return new UnusableStoreException(
                    "The masters' store is read-only. Ask an operator to mount it for writing.", error);
        }
        if (error instanceof AccessDeniedException || text.contains("Operation not permitted")) {
            return new UnusableStoreException(
                    "The masters have no permission for their store. Ask an operator to fix its owner and mode.",
                    error);
        }
        return error;
    }
}
