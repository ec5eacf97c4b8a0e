package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The offer ledgers of all waiting workload kinds. Kinds beyond {@link #KINDS_MAX} are still matched against offers but
 * have no ledger.
 */
@Experimental
public final class OfferLedgers<G> {
    public static final int KINDS_MAX = 10_000;

    private final Map<G, OfferLedger> ledgers = new HashMap<>();

    /** Opens a ledger for a waiting kind, unless it already has one. */
    public void open(G kind, Instant now) {
        if (!ledgers.containsKey(kind) && ledgers.size() < KINDS_MAX) {
            ledgers.put(kind, new OfferLedger(now));
        }
    }

    /** Removes the ledger of a kind that is no longer waiting. */
    public void close(G kind) {
        ledgers.remove(kind);
    }

    /** Removes all ledgers except those of the given kinds. */
    public void closeOthers(Set<G> kinds) {
        ledgers.keySet().retainAll(kinds);
    }

    public Optional<OfferLedger> of(G kind) {
        return Optional.ofNullable(ledgers.get(kind));
    }

    void answered(G kind, AgentOffer offer, OfferMatcher.Answer answer, Instant now) {
        var ledger = ledgers.get(kind);
        if (ledger != null) {
            ledger.answered(offer, answer, now);
        }
    }
}
