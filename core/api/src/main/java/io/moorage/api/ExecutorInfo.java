package io.moorage.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The owner of one or more tasks on an agent.
 *
 * @param executorId unique per framework and agent; all tasks that share it must specify an equal executor
 * @param resources allocated from the first task's launch until the executor exits, in addition to those of its tasks
 * @param data passed to the executor unchanged
 * @param shutdownGracePeriod the time between the SHUTDOWN event and SIGKILL; 5 seconds if empty
 */
@Experimental
public record ExecutorInfo(
        Type type,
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
        labels = SortedArrayMap.copyOf(labels);
    }

    /** Returns an executor that runs as a process. */
    public static ExecutorInfo process(ExecutorId executorId, Resources resources, CommandInfo command) {
        return new ExecutorInfo(
                Type.CUSTOM,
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

    /** Returns the built-in executor of task groups, which has no process. Its resources may be empty. */
    public static ExecutorInfo builtIn(ExecutorId executorId, Resources resources) {
        return new ExecutorInfo(
                Type.DEFAULT,
                executorId,
                "",
                "",
                resources,
                CommandInfo.shell("", Map.of()),
                Optional.empty(),
                Blob.EMPTY,
                Optional.empty(),
                new TreeMap<>());
    }

    public boolean custom() {
        return type == Type.CUSTOM;
    }

    /**
     * Returns whether both describe the same executor. {@link FetchUri#cache} may differ, because the journal
     * of a running executor can lack it.
     */
    public boolean matches(ExecutorInfo other) {
        return withoutCache().equals(other.withoutCache());
    }

    private ExecutorInfo withoutCache() {
        var uris = command.uris().stream()
                .map(uri -> new FetchUri(uri.value(), uri.executable(), uri.extract(), uri.outputFile()))
                .toList();
        return new ExecutorInfo(
                type,
                executorId,
                name,
                source,
                resources,
                command.fetching(uris),
                container,
                data,
                shutdownGracePeriod,
                labels);
    }

    /** What runs the tasks. */
    public enum Type {
        /** The framework's program, which receives its tasks through the executor API and runs them in its container. */
        CUSTOM,
        /** The agent, which runs each task of a group in a container of its own. */
        DEFAULT
    }
}
