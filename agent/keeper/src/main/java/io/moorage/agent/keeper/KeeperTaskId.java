package io.moorage.agent.keeper;

import java.nio.charset.StandardCharsets;

/**
 * Names a process task to the keeper. The agent composes it, and it must be unique on that agent for as long as the keeper remembers it.
 * At most {@value #BYTES_MAX} bytes of UTF-8, no control characters.
 */
public record KeeperTaskId(String value) implements Comparable<KeeperTaskId> {
    public static final int BYTES_MAX = 512;

    public KeeperTaskId {
        int bytes = value.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > BYTES_MAX) {
            throw new IllegalArgumentException("Task ID must be 1 to " + BYTES_MAX + " bytes long; got " + bytes + ".");
        }
        for (int i = 0; i < value.length(); i++) {
            if (Character.isISOControl(value.charAt(i))) {
                throw new IllegalArgumentException("Task ID must not contain control characters.");
            }
        }
    }

    @Override
    public int compareTo(KeeperTaskId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
