package io.moorage.simulation;

import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Turn;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;

/** Checks one master's planner. A turn has no demand and no time, so this remembers both while the turn waits for its commit. */
final class SharingCheck {
    private final SimWorld world;
    private final ArrayDeque<Decision> parked = new ArrayDeque<>();
    private final RemedyInvariant remedies = new RemedyInvariant();
    private final HoldInvariant holds = new HoldInvariant();
    private Instant lookedAt = Instant.MIN;
    private Instant decidedAt = Instant.MIN;

    private record Decision(SharingStatus sharing, Instant at) {}

    SharingCheck(SimWorld world) {
        this.world = world;
    }

    /** Must follow every call of the leadership that can decide a turn. */
    void decided(Leadership current) {
        while (parked.size() < current.parkedTurns()) {
            parked.add(new Decision(current.sharing(), world.now()));
        }
    }

    void released(Leadership current, Turn turn) {
        var decision = Objects.requireNonNullElseGet(parked.poll(), () -> new Decision(current.sharing(), world.now()));
        decidedAt = decision.at();
        holds.follow(turn);
        require(remedies.brokenBy(turn, decision.sharing()));
    }

    /** Returns when the leader decided the turn that it released last. */
    Instant decidedAt() {
        return decidedAt;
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
