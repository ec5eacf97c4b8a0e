package io.moorage.simulation;

import io.moorage.codec.RecordCodec;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedAppliers;
import io.moorage.engine.turn.ChangeCodec;
import io.moorage.engine.turn.OwnTurns;
import java.io.IOException;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Durable changes as production writes them; counts what was read back, which is what was committed. What a leader does not read
 * again is held against what it would have read.
 */
final class CountingCodec implements ChangeCodec {
    /** The durable changes of one turn. */
    record TurnChanges(List<DurableChange> changes) {}

    private static final RecordCodec<TurnChanges> CODEC = RecordCodec.cbor(TurnChanges.class);

    private final SimWorld world;
    private final Predicate<DurableChange> forgets;
    private final OwnTurns own = new OwnTurns();
    private final IdentityHashMap<DurableChange, Instant> killsDecidedAt = new IdentityHashMap<>();
    long decoded;

    /** @param forgets what a wrong registry does not keep */
    CountingCodec(SimWorld world, Predicate<DurableChange> forgets) {
        this.world = world;
        this.forgets = forgets;
    }

    @Override
    public byte[] encode(List<DurableChange> changes) {
        return CODEC.encode(new TurnChanges(changes));
    }

    @Override
    public byte[] encode(List<DurableChange> changes, Decided before, Decided after) {
        var turn = encode(changes);
        own.remember(turn, before, after);
        changes.stream().filter(KillIntended.class::isInstance).forEach(kill -> killsDecidedAt.put(kill, world.now()));
        return turn;
    }

    /** Returns when the leader decided on a kill. It encodes each turn at once, however long the commit takes. */
    Instant decidedAt(KillIntended kill) {
        return Objects.requireNonNull(killsDecidedAt.get(kill));
    }

    @Override
    public List<DurableChange> decode(byte[] bytes) throws IOException {
        return CODEC.decode(bytes).changes();
    }

    @Override
    public Decided replay(Decided image, byte[] turn) throws IOException {
        var unchecked = world.checked() ? Optional.<Decided>empty() : own.replay(image, turn);
        if (unchecked.isPresent()) {
            return unchecked.get();
        }
        var changes = decode(turn);
        decoded += changes.size();
        var kept = changes.stream().filter(forgets.negate()).toList();
        var read = image;
        for (var change : kept) {
            read = DecidedAppliers.apply(read, change);
        }
        if (kept.size() < changes.size()) {
            return read;
        }
        var known = own.replay(image, turn);
        if (known.isPresent()
                && world.reachClosely("turn replayed")
                && !known.get().equals(read)) {
            throw world.broken("I3: replaying %s produces a state that differs from the leader's.".formatted(changes));
        }
        return known.orElse(read);
    }
}
