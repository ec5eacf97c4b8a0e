package io.moorage.replay.history;

import io.moorage.api.scheduler.ClusterDefaults;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a history knows about its cluster beyond the header. Release 0.4 rejects unknown fields, so an export has these as
 * the attributes of an agent that leaves without having joined, which 0.4 ignores.
 *
 * @param bootTimes by pool, how long its recent machines took from the request until they joined
 */
public record Traits(ClusterDefaults defaults, Map<String, Duration> bootTimes) {
    static final String SUBJECT = "moorage.traits";

    private static final String DEFAULTS = "clusterDefaults";
    private static final String BOOT_MILLIS = "bootMillis.";

    public Traits {
        bootTimes = Map.copyOf(bootTimes);
    }

    /** Returns the traits of an export that has none, which release 0.4 wrote. */
    static Traits of(History.Header header) {
        return new Traits(ClusterDefaults.of("", header.defaults()), Map.of());
    }

    /** Ignores the attributes of later releases. */
    static Traits of(History.Header header, History.Change change) {
        var bootTimes = new TreeMap<String, Duration>();
        change.attributes().forEach((name, text) -> {
            if (name.startsWith(BOOT_MILLIS)) {
                if (!text.matches("\\d{1,8}")) {
                    throw new IllegalArgumentException("'%.100s' must have 1 to 8 digits.".formatted(name));
                }
                bootTimes.put(name.substring(BOOT_MILLIS.length()), Duration.ofMillis(Long.parseLong(text)));
            }
        });
        // If they disagree, the header was edited to try other defaults.
        var defaults = ClusterDefaults.parse(change.attributes().getOrDefault(DEFAULTS, ""))
                .filter(own -> own.releaseDefaults().release().equals(header.defaults()));
        return new Traits(defaults.orElse(of(header).defaults()), bootTimes);
    }

    History.Change asChange() {
        var attributes = new TreeMap<>(Map.of(DEFAULTS, defaults.text()));
        bootTimes.forEach((pool, time) -> attributes.put(BOOT_MILLIS + pool, String.valueOf(time.toMillis())));
        return new History.Change(0, "agent", SUBJECT, Map.of(), attributes);
    }
}
