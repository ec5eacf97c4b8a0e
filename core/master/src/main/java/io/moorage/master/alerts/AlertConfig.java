package io.moorage.master.alerts;

import io.moorage.master.outbound.OperatorWebhook;
import java.time.Duration;

/**
 * The settings of alerts.
 *
 * @param delay how long a critical problem lasts before it is sent; all other waits are multiples of it
 */
public record AlertConfig(OperatorWebhook webhook, Duration delay) {}
