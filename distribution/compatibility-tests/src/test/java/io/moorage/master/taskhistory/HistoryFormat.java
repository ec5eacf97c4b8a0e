package io.moorage.master.taskhistory;

import io.moorage.compatibility.Format;

/** Gives the compatibility tests the format in which masters exchange the records of the task history. It contains the stored one. */
public final class HistoryFormat {
    private HistoryFormat() {}

    public static Format<?> get() {
        return Format.cbor("task-history", HistoryChanges.class);
    }
}
