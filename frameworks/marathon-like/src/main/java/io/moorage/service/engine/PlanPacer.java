package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits how often large apps are planned, because a plan visits every instance. Requests and changed definitions never wait, and
 * neither do small apps.
 */
final class PlanPacer {
    private static final int SMALL_MAX = 100;
    private static final Duration PAUSE_PER_INSTANCE = Duration.ofMillis(1);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    /** The instances that one turn visits, apart from the rest of one app. Other events come between such turns. */
    private static final int TURN_INSTANCES_MAX = 20_000;

    enum Cause {
        REQUEST,
        /** An event of a kind that comes by the thousand. */
        BURST,
        OTHER
    }

    private record Planned(Instant version, Instant at, Duration pause) {}

    private final Map<AppId, Planned> last = new HashMap<>();
    private Cause cause = Cause.REQUEST;
    private int visited;

    void begin(Cause given) {
        cause = given;
    }

    void endTurn() {
        cause = Cause.REQUEST;
        visited = 0;
    }

    /** Returns the time of a later turn that plans the app, or empty if this turn does. */
    Optional<Instant> postponement(App app, int instances, Instant now) {
        var before = last.get(app.id());
        if (cause == Cause.REQUEST || (before != null && !before.version.equals(app.version()))) {
            return Optional.empty();
        }
        if (cause == Cause.BURST && instances > SMALL_MAX) {
            // The clock may have been set back.
            return Optional.of(
                    before == null || now.isBefore(before.at) ? now : latest(now, before.at.plus(before.pause)));
        }
        return Optional.of(now).filter(any -> visited >= TURN_INSTANCES_MAX);
    }

    /** Notes a plan, and returns when to plan again if it asks for that at {@code reviewAt}. */
    Instant planned(App app, int instances, Instant reviewAt, Instant now) {
        visited += instances;
        // A plan that is due again at once has work left that did not fit into its turn.
        var pause = instances <= SMALL_MAX || !reviewAt.isAfter(now)
                ? Duration.ZERO
                : PAUSE_PER_INSTANCE.multipliedBy(instances);
        pause = pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX;
        last.put(app.id(), new Planned(app.version(), now, pause));
        return latest(reviewAt, now.plus(pause));
    }

    void remove(AppId id) {
        last.remove(id);
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
