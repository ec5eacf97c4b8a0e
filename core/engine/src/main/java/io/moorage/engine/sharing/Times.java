package io.moorage.engine.sharing;

import java.time.Duration;
import java.time.Instant;

/** The delays of the planner. The manual's page on limits lists them. */
final class Times {
    /** How long ordinary offers have to serve new demand. */
    static final Duration SETTLE = Duration.ofMillis(100);
    /** How long idle tasks have to leave before busy ones are asked. */
    static final Duration ASK_BUSY_AFTER = Duration.ofSeconds(1);

    static final Duration ASK_IDLE_EVERY = Duration.ofSeconds(2);
    static final Duration HOLD_AFTER = Duration.ofSeconds(5);
    /** The shortest hold on tasks without time limits. A hold otherwise lasts as long as the work has already waited. */
    static final Duration HOLD_MIN = Duration.ofMinutes(1);
    /** How long a role at its fair share may overtake its own first demand. */
    static final Duration OVERTAKEN_MAX = Duration.ofSeconds(30);
    /** The shortest gap between a role's holds while a framework that reports no demand is further behind. */
    static final Duration REST_MIN = Duration.ofSeconds(30);
    /** How long elastic tasks can keep a job out before they leave for it, whatever the shares are. */
    static final Duration TURN_AFTER = Duration.ofMinutes(2);

    /** How long a job that got its turn above its share is safe from preemption for that share. */
    static final Duration TURN_PROTECTED = Duration.ofHours(1);

    /** How long an ordinary offer can stand in the way of a direct one. */
    static final Duration OFFER_PATIENCE = Duration.ofSeconds(1);
    /** How long resources stay held for work that fits but cannot be offered. */
    static final Duration READY_MAX = Duration.ofSeconds(5);

    /** How long before its maintenance window no room is made on an agent. The bundled frameworks stop launching then. */
    static final Duration MAINTENANCE_SOON = Duration.ofMinutes(15);

    /** How long a claimant that lost a task may not hold resources to get above its share again. */
    static final Duration YIELD_REMEMBERED = Duration.ofMinutes(10);

    /** How long nothing is stopped for a demand after tasks were stopped in vain. It does not describe all that its tasks need. */
    static final Duration DISTRUSTED = Duration.ofMinutes(10);

    /** How long a preemption waits for a node pool to report whether it rents a machine instead. */
    static final Duration RENTAL_DECIDED_WITHIN = Duration.ofSeconds(15);

    /** How long it waits for a machine that is starting. */
    static final Duration RENTAL_AWAITED = Duration.ofMinutes(3);

    static final Duration RETRY = Duration.ofMillis(20);

    private Times() {}

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /** Adds a duration that a framework chose, which may be too long for an instant. */
    static Instant plus(Instant at, Duration length) {
        return length.toDays() > 365_000 ? Instant.MAX : at.plus(length);
    }
}
