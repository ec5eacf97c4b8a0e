package io.moorage.agent.engine;

import io.moorage.api.CheckInfo;
import io.moorage.api.CheckStatus;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskInfo;
import io.moorage.link.LinkProtocol;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * About how many bytes a task takes in the list of tasks that an agent registers with: the list is one frame, and frames are
 * bounded, so an agent holds no more than it can list.
 */
final class ListWeight {
    /** Leaves room for what the estimate misses. */
    static final long MAX = LinkProtocol.FRAME_BYTES_MAX * 3L / 4;

    private static final int FIXED = 1024;
    private static final int FIELD = 16;

    private ListWeight() {}

    static long of(TaskInfo task) {

        return FIXED
                + bytes(task.taskId().value())
                + bytes(task.name())
                + bytes(task.resources().toString()) * 2
                + bytes(task.command())
                + task.data().length()
                + bytes(task.secrets().keySet())
                + bytes(task.secretFiles().keySet())
                + task.secretReferences().stream()
                        .mapToLong(secret -> bytes(secret.toString()) + secret.inlineBytes())
                        .sum()
                + task.group().stream().mapToLong(id -> bytes(id.value())).sum()
                + task.sharedDirectories().stream()
                        .mapToLong(shared -> bytes(shared.toString()))
                        .sum()
                + task.executor().map(ListWeight::of).orElse(0L)
                + bytes(task.labels())
                + task.discovery().map(discovery -> bytes(discovery.toString())).orElse(0L)
                + task.container().map(container -> bytes(container.toString())).orElse(0L)
                + task.healthChecks().stream()
                        .mapToLong(check -> bytes(check.toString()))
                        .sum()
                + task.check().map(ListWeight::bytes).orElse(0L);
    }

    static long of(ExecutorInfo executor) {
        return FIXED + bytes(executor.toString()) * 2 + executor.data().length();
    }

    /** A byte of a reported body that is not UTF-8 becomes three. */
    private static long bytes(CheckInfo check) {
        return bytes(check.toString()) + (check.reportBodyUntil().isEmpty() ? 0 : 3L * CheckStatus.Body.BYTES_MAX);
    }

    private static long bytes(CommandInfo command) {
        return bytes(command.value())
                + bytes(command.arguments())
                + bytes(command.environment())
                + command.user().map(ListWeight::bytes).orElse(0L)
                + command.uris().stream()
                        .mapToLong(uri -> bytes(uri.toString()))
                        .sum();
    }

    private static long bytes(Map<String, String> texts) {
        return bytes(texts.keySet()) + bytes(texts.values());
    }

    private static long bytes(Iterable<String> texts) {
        long sum = 0;
        for (var text : texts) {
            sum += bytes(text);
        }
        return sum;
    }

    private static long bytes(String text) {
        return (long) FIELD + text.getBytes(StandardCharsets.UTF_8).length;
    }
}
