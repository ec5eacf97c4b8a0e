package io.moorage.api.scheduler;

import io.moorage.api.Stable;
import java.time.Instant;

/**
 * An event together with the time and randomness that a scheduler may use to handle it.
 *
 * @param now the master's current time
 * @param entropy 64 random bits, new for each event
 */
@Stable
public record Delivery(Instant now, long entropy, SchedulerEvent event) {}
