package io.moorage.engine.offer;

import io.moorage.api.retry.BackoffPolicy;
import io.moorage.engine.allocation.Snapshot;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.effect.Effect.PlanJudged;
import io.moorage.engine.explain.Elsewhere;
import io.moorage.engine.offer.Allocators.Outside;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Whether the allocator that is not on the loop is asked, waited for, or left alone for a while because it failed. One question at a
 * time; after each failure in a row it rests twice as long, up to a minute. The loop's own.
 */
public final class OutsidePlans {
    public static final BackoffPolicy REST = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(60));

    private final Optional<Outside> outside;
    private Optional<Instant> askedAt = Optional.empty();
    private long number;
    private Duration rest = REST.first();
    private Instant restsUntil = Instant.MIN;
    private Optional<Instant> decidedAt = Optional.empty();
    private Optional<OffersMade> offered = Optional.empty();

    public OutsidePlans(Optional<Outside> outside) {
        this.outside = outside;
    }

    /**
     * What is known of its choice.
     *
     * @param due whether something has changed of which it was not asked yet
     */
    public Optional<Elsewhere> elsewhere(Instant now, boolean due) {
        return outside.map(one -> new Elsewhere(one.name(), decidesBy(one.timeout(), now, due), decidedAt, offered));
    }

    /** What it was not asked yet it is asked when it has answered. */
    private Optional<Instant> decidesBy(Duration timeout, Instant now, boolean due) {
        var answered = deadline();
        return due ? Optional.of(answered.orElse(now).plus(timeout)) : answered;
    }

    /** Whether the next plan is its own; false without one. */
    public boolean decides(Instant now) {
        return outside.isPresent() && !now.isBefore(restsUntil);
    }

    /** Whether a plan is on its way, so that there is nothing to do. */
    public boolean awaits(Instant now) {
        return askedAt.isPresent() && !isLate(now);
    }

    /** When the plan that is on its way is given up. */
    public Optional<Instant> deadline() {
        return askedAt.flatMap(at -> outside.map(one -> at.plus(one.timeout())));
    }

    /** Keeps the timeout and the rest when the clock is stepped. */
    public void shift(Duration step) {
        askedAt = askedAt.map(at -> at.plus(step));
        restsUntil = restsUntil.equals(Instant.MIN) ? restsUntil : restsUntil.plus(step);
    }

    public boolean isLate(Instant now) {
        return deadline().filter(at -> !now.isBefore(at)).isPresent();
    }

    void ask(Instant now, LongFunction<Snapshot> snapshot) {
        outside.ifPresent(one -> {
            askedAt = Optional.of(now);
            one.port().ask(snapshot.apply(++number));
        });
    }

    /** Whether that answer is waited for; from then on none is. */
    boolean answered(long answer) {
        boolean isAwaited = askedAt.isPresent() && answer == number;
        if (isAwaited) {
            askedAt = Optional.empty();
        }
        return isAwaited;
    }

    Optional<PlanJudged> giveUpIfLate(Instant now) {
        if (!isLate(now)) {
            return Optional.empty();
        }
        askedAt = Optional.empty();
        return outside.map(
                one -> failed("no response within %d ms".formatted(one.timeout().toMillis()), now));
    }

    PlanJudged failed(String reason, Instant now) {
        restsUntil = now.plus(rest);
        rest = REST.after(rest);
        return new PlanJudged(0, 0, Map.of(), Optional.of(reason));
    }

    /** @param made the offers that came of its plan, if any did */
    void succeeded(Instant now, Optional<OffersMade> made) {
        rest = REST.first();
        decidedAt = Optional.of(now);
        offered = made.or(() -> offered);
    }
}
