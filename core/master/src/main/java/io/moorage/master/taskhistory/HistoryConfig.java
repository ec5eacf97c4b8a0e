package io.moorage.master.taskhistory;

import java.time.Duration;

/** The limits of the task history. Tasks are deleted when either is exceeded. With an age of zero, nothing is recorded. */
public record HistoryConfig(Duration ageMax, long bytesMax) {
    public static final HistoryConfig DEFAULT = new HistoryConfig(Duration.ofDays(30), 2L << 30);
}
