package io.moorage.api;

import java.util.SortedMap;
import java.util.TreeMap;

/** The custom executor of a task, with the data and labels that it attached to a status. */
@Experimental
public record ExecutorReport(ExecutorId executorId, Blob data, SortedMap<String, String> labels) {
    public ExecutorReport {
        labels = SortedArrayMap.copyOf(labels);
    }

    /** Returns a report without data or labels. */
    public static ExecutorReport of(ExecutorId executorId) {
        return new ExecutorReport(executorId, Blob.EMPTY, new TreeMap<>());
    }

    /** Returns an upper estimate of the encoded size of the data and labels. */
    public long sizeBytes() {
        return data.length()
                + labels.entrySet().stream()
                        .mapToLong(label ->
                                3L * (label.getKey().length() + label.getValue().length() + 2))
                        .sum();
    }
}
