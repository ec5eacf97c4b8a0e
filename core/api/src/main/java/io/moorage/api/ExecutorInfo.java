package io.moorage.api;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A custom executor: a program that owns a container and runs the tasks that it receives through the executor API.
 *
 * @param executorId unique per framework and agent; all tasks that share it must specify an equal executor
 * @param resources allocated from the first task's launch until the executor exits, in addition to those of its tasks
 * @param data passed to the executor unchanged
 * @param shutdownGracePeriod the time between the SHUTDOWN event and SIGKILL; 5 seconds if empty
 */
public record ExecutorInfo(
        ExecutorId executorId,
        String name,
        String source,
        Resources resources,
        CommandInfo command,
        Optional<ContainerInfo> container,
        Blob data,
        Optional<Duration> shutdownGracePeriod,
        SortedMap<String, String> labels) {
    /** The size limit of a message between a scheduler and an executor. */
    public static final int MESSAGE_BYTES_MAX = 1024 * 1024;

    public ExecutorInfo {
        labels = Texts.copyOf(labels);
    }

    /** Returns an executor that runs as a process. */
    public static ExecutorInfo process(ExecutorId executorId, Resources resources, CommandInfo command) {
        return new ExecutorInfo(
                executorId,
                "",
                "",
                resources,
                command,
                Optional.empty(),
                Blob.EMPTY,
                Optional.empty(),
                new TreeMap<>());
    }
}
