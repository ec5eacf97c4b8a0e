package io.moorage.simulation;

import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Turn;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;

/** Checks one master's planner. Demand is not a part of a turn, so this remembers it for each turn that waits for its commit. */
final class SharingCheck {
    private final SimWorld world;
    private final ArrayDeque<SharingStatus> parked = new ArrayDeque<>();
    private final RemedyInvariant remedies = new RemedyInvariant();
    private final HoldInvariant holds = new HoldInvariant();
    private Instant lookedAt = Instant.MIN;

    SharingCheck(SimWorld world) {
        this.world = world;
    }

    /** Must follow every call of the leadership that can decide a turn. */
    void decided(Leadership current) {
        while (parked.size() < current.parkedTurns()) {
            parked.add(current.sharing());
        }
    }

    void released(Leadership current, Turn turn) {
        var sharing = Objects.requireNonNullElseGet(parked.poll(), current::sharing);
        holds.follow(turn);
        require(remedies.brokenBy(turn, sharing));
    }

    void look(Leadership current) {
        var sharing = current.sharing();
        if (current.parkedTurns() > 0 || sharing.demands().isEmpty()) {
            return;
        }
        if (lookedAt.plus(HoldInvariant.PATIENCE).isBefore(world.now())) {
            holds.restart();
        }
        lookedAt = world.now();
        require(holds.brokenBy(current.released(), sharing, world.now()));
        sharing.remedies().values().forEach(remedy -> world.reach("remedy " + remedy.kind()));
        sharing.holds().forEach(hold -> world.reach(hold.replacement() ? "replacement hold" : "demand hold"));
        if (sharing.counts().backfillOffers() > 0) {
            world.reach("backfill");
        }
    }

    void leadershipEnded() {
        parked.clear();
    }

    private void require(Optional<String> problem) {
        problem.ifPresent(sentence -> {
            throw world.broken(sentence);
        });
    }
}
