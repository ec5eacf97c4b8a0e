package io.moorage.master.taskhistory;

import java.util.Locale;

/** Whether the files of a task that has ended are in the archive. */
public enum UploadState {
    PENDING,
    STORED,
    /** A log could not be read, usually because its sandbox or agent was gone. */
    LOST;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
