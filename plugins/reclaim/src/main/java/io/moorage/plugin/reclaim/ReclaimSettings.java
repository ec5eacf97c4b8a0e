package io.moorage.plugin.reclaim;

import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The settings that the estimator and the controller share. */
record ReclaimSettings(Duration warmUp, Duration window, double margin) {
    private static final Setting<Duration> WARM_UP = Setting.duration(
                    "warm-up", "how long a new task counts with its full request")
            .withDefault("60s");
    private static final Setting<Duration> WINDOW =
            Setting.duration("window", "how long a peak is remembered").withDefault("1h");
    private static final Setting<Long> MARGIN =
            Setting.integer("margin", "percentage added to the peak", 0, 1000).withDefault("10");
    private static final Duration DURATION_MAX = Duration.ofDays(30);

    static final List<Setting<?>> DECLARED = List.of(WARM_UP, WINDOW, MARGIN);
    static final ReclaimSettings DEFAULTS = of(Settings.of(DECLARED, Map.of()));

    ReclaimSettings {
        if (warmUp.compareTo(DURATION_MAX) > 0) {
            throw new IllegalArgumentException("Setting 'warm-up' must be at most 720h.");
        }
        if (window.toSeconds() < 1 || window.compareTo(DURATION_MAX) > 0) {
            throw new IllegalArgumentException("Setting 'window' must be between 1s and 720h.");
        }
    }

    static ReclaimSettings of(Settings settings) {
        return new ReclaimSettings(settings.get(WARM_UP), settings.get(WINDOW), settings.get(MARGIN) / 100.0);
    }
}
