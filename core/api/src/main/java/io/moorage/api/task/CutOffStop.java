package io.moorage.api.task;

import io.moorage.api.Blob;
import io.moorage.api.Internal;
import java.time.Duration;
import java.util.Optional;

/**
 * A request that an agent kill a task when it finds that it is cut off from a leader, so that a replacement does not run beside
 * the task. An outage of the masters alone kills nothing.
 *
 * @param delay how long the task continues after a leader would have marked the agent unreachable; empty for ever
 */
@Internal
public record CutOffStop(Optional<Duration> delay) {
    /** The task label whose value is {@link #text}. */
    public static final String LABEL = "moorage.stopWhenCutOff";

    /** How long a framework must wait before it replaces an unreachable task, in addition to the delay. */
    public static final Duration WAIT = Duration.ofSeconds(30);

    public static final CutOffStop NEVER = new CutOffStop(Optional.empty());

    private static final String MESSAGE_PREFIX = LABEL + "=";
    private static final int MESSAGE_BYTES_MAX = 64;

    /** Reads a number of seconds. Any other text means never. */
    public static CutOffStop parse(String text) {
        return text.matches("\\d{1,10}")
                ? new CutOffStop(Optional.of(Duration.ofSeconds(Long.parseLong(text))))
                : NEVER;
    }

    /** Reads a {@link #message}, or returns empty for any other. */
    public static Optional<CutOffStop> fromMessage(Blob data) {
        return Optional.of(data)
                .filter(any -> data.length() <= MESSAGE_BYTES_MAX)
                .map(Blob::toUtf8)
                .filter(text -> text.startsWith(MESSAGE_PREFIX))
                .map(text -> parse(text.substring(MESSAGE_PREFIX.length())));
    }

    public String text() {
        return delay.map(time -> Long.toString(time.toSeconds())).orElse("never");
    }

    /**
     * Returns the message that overrides the label of a running task. Send it to the executor ID that equals the task's ID, and
     * repeat it, because a message can be lost and a restarted agent forgets it.
     */
    public Blob message() {
        return Blob.utf8(MESSAGE_PREFIX + text());
    }
}
