package io.moorage.replay.history;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a history knows about its cluster beyond the header. An export has these as the attributes of an agent that leaves
 * without having joined.
 *
 * @param bootTimes by pool, how long its recent machines took from the request until they joined
 */
public record Traits(Map<String, Duration> bootTimes) {
    static final Traits NONE = new Traits(Map.of());
    static final String SUBJECT = "moorage.traits";

    private static final String BOOT_MILLIS = "bootMillis.";

    public Traits {
        bootTimes = Map.copyOf(bootTimes);
    }

    /** Ignores other attributes. */
    static Traits of(History.Change change) {
        var bootTimes = new TreeMap<String, Duration>();
        change.attributes().forEach((name, text) -> {
            if (name.startsWith(BOOT_MILLIS)) {
                if (!text.matches("\\d{1,8}")) {
                    throw new IllegalArgumentException("'%.100s' must have 1 to 8 digits.".formatted(name));
                }
                bootTimes.put(name.substring(BOOT_MILLIS.length()), Duration.ofMillis(Long.parseLong(text)));
            }
        });
        return new Traits(bootTimes);
    }

    History.Change asChange() {
        var attributes = new TreeMap<String, String>();
        bootTimes.forEach((pool, time) -> attributes.put(BOOT_MILLIS + pool, String.valueOf(time.toMillis())));
        return new History.Change(0, "agent", SUBJECT, Map.of(), attributes);
    }
}
