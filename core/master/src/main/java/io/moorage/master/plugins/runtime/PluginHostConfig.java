package io.moorage.master.plugins.runtime;

import io.moorage.api.PluginId;
import io.moorage.master.outbound.AllowedDestination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Where plugins come from and what they may take.
 *
 * @param pluginsDir the operator's zips; may be absent
 * @param unpackDir ours to write: unpacked zips, by content
 * @param bundledDirs folders of zips that the product brings along; an operator's zip of the same id wins
 * @param settings of each plugin
 * @param trusted operator's plugins that may end or leave this process
 * @param callbackTimeout after which a plugin that does not return is disconnected
 */
public record PluginHostConfig(
        Path pluginsDir,
        Path unpackDir,
        List<Path> bundledDirs,
        Map<PluginId, Map<String, String>> settings,
        Supplier<Set<PluginId>> trusted,
        Supplier<List<AllowedDestination>> destinations,
        Duration callbackTimeout) {
    public static final Duration CALLBACK_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration OFFERS_KEPT_MAX = Duration.ofSeconds(1);

    /**
     * Events that may wait for one plugin however long. Whoever has more, and deals with less than half of them within the callback
     * timeout, does not keep up: it is stopped and made anew from committed state. A burst on a busy machine may be more for a while.
     */
    static final int EVENTS_LASTING_MAX = 10_000;

    /** Events that wait for one plugin; beyond it the plugin is stopped at once. */
    static final int EVENTS_MAX = 250_000;

    /** Requests that wait for one plugin or that it has not answered; beyond it the next one gets 503. */
    static final int REQUESTS_MAX = 256;

    public static final int TIMERS_MAX = 100_000;

    static final int PATH_PREFIXES_MAX = 32;

    public PluginHostConfig {
        bundledDirs = List.copyOf(bundledDirs);
        settings = Map.copyOf(settings);
    }

    /** For how long a plugin may say nothing of an offer that it was given. */
    public static Duration offersUnanswered(Duration callbackTimeout) {
        return callbackTimeout.multipliedBy(2);
    }

    /** For how long a callback that does not return keeps the plugin's offers from the others. */
    public static Duration offersKept(Duration callbackTimeout) {
        var part = callbackTimeout.dividedBy(5);
        return part.compareTo(OFFERS_KEPT_MAX) < 0 ? part : OFFERS_KEPT_MAX;
    }
}
