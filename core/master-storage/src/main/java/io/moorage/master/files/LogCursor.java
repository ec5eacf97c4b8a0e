package io.moorage.master.files;

import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The place where a search continues. It stays valid while tasks start and end, and on every master.
 *
 * @param task a {@link #key}
 */
record LogCursor(String task, String file, long offset) {
    static final LogCursor START = new LogCursor("", "", 0);

    private static final Pattern TEXT = Pattern.compile("(\\d{19}[-\\p{XDigit}]{36}):([^:]*):(\\d{1,18})");

    /** Returns a key that sorts the latest launch first. */
    static String key(TaskRun run) {
        var identity = String.join("\n", run.frameworkId(), run.agentId(), run.id());
        return Long.toString(Long.MAX_VALUE - run.launchedAt().toEpochMilli())
                + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
    }

    static LogCursor parse(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "Invalid cursor '%.100s'. Use the value of 'stopped.cursor'.".formatted(text));
        }
        return new LogCursor(parts.group(1), parts.group(2), Long.parseLong(parts.group(3)));
    }

    String text() {
        return task + ":" + file + ":" + offset;
    }
}
