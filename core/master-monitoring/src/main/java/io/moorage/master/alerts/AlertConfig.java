package io.moorage.master.alerts;

import io.moorage.master.outbound.OperatorWebhook;
import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of alerts.
 *
 * @param delay how long a critical problem lasts before it is sent; all other waits are multiples of it
 */
public record AlertConfig(OperatorWebhook webhook, Duration delay) {
    public static Optional<AlertConfig> of(Settings settings) {
        return settings.find(Setting.ALERT_WEBHOOK)
                .map(webhook -> new AlertConfig(webhook, settings.get(Setting.ALERT_AFTER)));
    }
}
