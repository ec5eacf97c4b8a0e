package io.moorage.engine.allocation;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.allocation.QuotaHold.Lower;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a {@link PlanReview} says of one claimant, agent by agent, each by its slot. */
public final class ClaimantReview {
    private static final int NOBODY = -1;

    private final PlanReview review;
    private final AllocationIndex index;
    private final Claimant claimant;
    private final int number;
    private @Nullable Map<Integer, Ahead> ahead;
    private @Nullable RevocableLimits revocableLimits;

    /**
     * Somebody else gets it first.
     *
     * @param rival the role or framework of the other that competes with {@code own}, where their ways to the root part
     * @param share of the rival when it was its turn, over its weight
     * @param owed whether it is owed some of a guarantee
     */
    public record Ahead(
            Claimant who, Resources what, String rival, double share, String own, double ownShare, boolean owed) {}

    ClaimantReview(PlanReview review, AllocationIndex index, Claimant claimant) {
        this.review = review;
        this.index = index;
        this.claimant = claimant;
        number = index.claimants().find(claimant.frameworkId(), claimant.role());
    }

    public Claimant claimant() {
        return claimant;
    }

    /** Whether it is in the order of those who are asked. */
    public boolean wants() {
        return number != NOBODY && index.claimants().wants(number);
    }

    /** Whether it left offers unanswered and has not spoken since. */
    public boolean silent() {
        return index.silent().contains(number);
    }

    /** Its dominant share within its role. */
    public double share() {
        return number == NOBODY ? 0 : index.shares().share(index.claimants().leaf(number));
    }

    /** How many of those who want offers have their turn before it. */
    public int before() {
        if (!wants()) {
            return index.claimants().wantingCount();
        }
        int own = index.claimants().leaf(number);
        int count = 0;
        for (int other = 0; other < index.claimants().numbers(); other++) {
            if (Bits.holds(index.claimants().wanting(), other)
                    && other != number
                    && index.shares().before(index.claimants().leaf(other), own)) {
                count++;
            }
        }
        return count;
    }

    /** How many want offers, this one too if it does. */
    public int wanting() {
        return index.claimants().wantingCount();
    }

    /** The role that the agent is kept for, if this claimant is not in it or below. */
    public Optional<Role> keptFor(int slot) {
        return index.nominations().role(slot).filter(role -> !role().within(role));
    }

    /** Returns what holds for waiting work keep out of the agent's ordinary offers, whether it is free yet or not. */
    public Resources withheld(int slot) {
        return index.agents().held(slot);
    }

    /** Returns the role, this one or an ancestor, that gets no ordinary offers until its first demand has started. */
    public Optional<Role> paused() {
        return index.nominations().pausedAbove(role());
    }

    public Resources free(int slot) {
        return index.agents().free(slot);
    }

    /** Of the whole agent, or of some, what a claimant in this role may ever be offered. */
    public Resources usable(Resources some) {
        return index.known().usable(number, some.allocatableTo(role()));
    }

    private Role role() {
        return claimant.role();
    }

    /** What the plan leaves of what this claimant may have of the agent. */
    public Resources left(int slot) {
        return usable(review.left(slot));
    }

    /** Any of these is worth an offer to it: what it asks for, what it says, or what is said of all. */
    public List<Resources> leastOffers() {
        var size = index.slices().slice(number);
        List<SortedMap<String, Scalar>> sets = size.isPresent()
                ? List.of(size.get().size())
                : index.minimums().stated(number).anyOf();
        return sets.isEmpty()
                ? List.of(Resources.of(Map.of(Resources.CPUS, new Scalar(1))))
                : sets.stream().map(ClaimantReview::scalars).toList();
    }

    private static Resources scalars(SortedMap<String, Scalar> amounts) {
        var scalars = new TreeMap<>(amounts);
        scalars.remove(Resources.PORTS);
        return Resources.of(scalars);
    }

    public boolean worthwhile(Resources some) {
        var part = part(some);
        return number == NOBODY
                ? index.minimums().reachedForSome(part)
                : index.minimums().reached(number, part);
    }

    /** What it is offered of that: all, or one slice; nothing where that is less than its slice. */
    public Resources part(Resources some) {
        return number == NOBODY ? some : index.slices().of(number, some);
    }

    /** Whether it holds as many unanswered offers as it may, those of the plan too. */
    public boolean holdsEnough() {
        return number != NOBODY && review.held().full(number);
    }

    /** Returns whether it asks for free or reclaimed resources as revocable ones. */
    public boolean wantsRevocable() {
        return index.revocable().wanted().containsKey(number);
    }

    /** Returns what it could hold of the agent as revocable, beside the tasks that run there. */
    public Resources idle(LiveAgent agent) {
        return wantsRevocable() ? new IdleResources(index, agent).leftFor(number) : Resources.NONE;
    }

    /** Returns the role for which the agent collects idle resources, if it therefore lends none to this claimant. */
    public Optional<Role> idleKeptFor(LiveAgent agent) {
        return wantsRevocable() ? index.revocable().keptFrom(agent.id(), number) : Optional.empty();
    }

    /** Returns the part of some plain amounts that limits allow it as revocable, once all offers are declined. */
    public Resources withinRevocableLimits(Resources amounts, Supplier<List<MadeOffer>> offers) {
        if (revocableLimits == null) {
            revocableLimits = new RevocableLimits(index).without(offers.get());
        }
        return revocableLimits.cut(number, amounts, Resources.NONE);
    }

    /** Whether one of the rules bars it from the agent. */
    public boolean barred(int slot) {
        return number != NOBODY && Bits.holds(index.eligibility().barred(slot), number);
    }

    public OfferRules rules() {
        return index.rules();
    }

    /** What the plan grants it there; nothing if it grants it nothing. */
    public Resources granted(int slot) {
        var sum = Resources.NONE;
        for (int row : review.rows(slot)) {
            if (review.plan().claimant(row) == number) {
                sum = sum.plus(review.plan().granted(row, index.agents()));
            }
        }
        return sum;
    }

    /** Who is granted some of the agent before it. */
    public Optional<Ahead> ahead(int slot) {
        if (ahead == null) {
            ahead = number == NOBODY ? Map.of() : replay();
        }
        return Optional.ofNullable(ahead.get(slot));
    }

    /** Takes the plan's turns again, to see the shares as they were then. */
    private Map<Integer, Ahead> replay() {
        var found = new HashMap<Integer, Ahead>();
        var shares = index.shares().copy();
        var ledger = new QuotaLedger(index);
        int own = index.claimants().leaf(number);
        for (int row = 0; row < review.plan().size(); row++) {
            int other = review.plan().claimant(row);
            int leaf = index.claimants().leaf(other);
            var granted = review.plan().granted(row, index.agents());
            if (other != number) {
                found.putIfAbsent(review.plan().slot(row), ahead(shares, ledger, own, leaf, granted));
            }
            shares.charge(leaf, index.dimensions().vector(granted), 0, 1);
            ledger.take(ledger.of(leaf), index.dimensions().vector(Holdings.counted(granted)), 0);
        }
        return found;
    }

    private Ahead ahead(ShareTree shares, QuotaLedger ledger, int own, int leaf, Resources granted) {
        int rival = shares.roles().rival(leaf, own);
        int mine = shares.roles().rival(own, leaf);
        boolean owed = false;
        for (int dimension = 0; dimension < index.dimensions().count(); dimension++) {
            owed |= ledger.owed(ledger.of(leaf), dimension) > 0;
        }
        return new Ahead(
                index.claimants().claimant(shares.claimantOf(leaf)),
                granted,
                shares.roles().path(rival),
                shares.share(rival),
                shares.roles().path(mine),
                shares.share(mine),
                owed);
    }

    /** Whether it refuses so much of that agent. */
    public boolean refuses(int slot, Resources some) {
        return number != NOBODY && index.filters().refuses(slot, number, some);
    }

    /** Until when it does; absent if it does not. Looks at the ends of all its filters. */
    public Optional<Instant> refusesUntil(int slot, Resources some) {
        return refuses(slot, some) ? Optional.of(index.filters().refusesUntil(slot, number, some)) : Optional.empty();
    }

    /** As much of it as quotas let it take after this plan. */
    public Resources allowed(Resources some) {
        var bounds = new long[index.dimensions().count()];
        for (int dimension = 0; dimension < bounds.length; dimension++) {
            bounds[dimension] =
                    number == NOBODY ? Long.MAX_VALUE : review.after().bound(quota(), dimension);
        }
        return part(QuotaCut.of(some, index.dimensions(), bounds));
    }

    private int quota() {
        return review.after().of(index.claimants().leaf(number));
    }

    /** What keeps it from taking all of that, resource by resource. */
    public List<QuotaHold> holds(Resources wanted) {
        return holds(wanted, review.after());
    }

    /** What would keep it from that even if these offers, which are all that there are, had been declined. */
    public List<QuotaHold> holdsOnceAnswered(Resources wanted, Iterable<MadeOffer> offers) {
        return index.quotas().size() == 0 ? List.of() : holds(wanted, review.answered(offers));
    }

    private List<QuotaHold> holds(Resources wanted, QuotaLedger ledger) {
        var holds = new ArrayList<QuotaHold>();
        if (number == NOBODY) {
            return holds;
        }
        var vector = index.dimensions().vector(Holdings.counted(wanted));
        for (int dimension = 0; dimension < vector.length; dimension++) {
            if (vector[dimension] > ledger.bound(quota(), dimension)) {
                holds(ledger, dimension, vector[dimension], holds);
            }
        }
        return holds;
    }

    private void holds(QuotaLedger ledger, int dimension, long wanted, List<QuotaHold> holds) {
        var quotas = index.quotas();
        var name = index.dimensions().name(dimension);
        long own = 0;
        for (int at = quota(); at != RoleQuotas.NONE; at = quotas.above(at)) {
            long missing = ledger.missing(at, dimension, wanted, own);
            if (missing > 0) {
                holds.add(new QuotaHold.Limit(
                        quotas.role(at),
                        name,
                        new Scalar(quotas.quota(at).limit(name)),
                        new Scalar(ledger.consumed(at, dimension)),
                        new Scalar(ledger.kept(at, dimension)),
                        new Scalar(wanted),
                        new Scalar(missing)));
            }
            own += ledger.own(at, dimension);
        }
        long owed = ledger.kept(RoleQuotas.NONE, dimension);
        long mayBeOwed = ledger.free(dimension) - wanted + own;
        if (ledger.promises() && wanted > own && owed > mayBeOwed) {
            holds.add(new QuotaHold.Headroom(
                    name,
                    new Scalar(ledger.free(dimension)),
                    new Scalar(owed),
                    new Scalar(wanted),
                    lower(ledger, dimension, owed - mayBeOwed)));
        }
    }

    /** Guarantees of others, with those of the roles above them that are not above this claimant. */
    private List<Lower> lower(QuotaLedger ledger, int dimension, long amount) {
        var quotas = index.quotas();
        var name = index.dimensions().name(dimension);
        var lower = new LinkedHashMap<Role, Long>();
        long rest = amount;
        for (int at = quotas.size() - 1; at >= 0 && rest > 0; at--) {
            long part = role().within(quotas.role(at)) ? 0 : Math.min(rest, ledger.own(at, dimension));
            rest -= part;
            for (int up = at; part > 0 && up != RoleQuotas.NONE; up = quotas.above(up)) {
                long guaranteed = quotas.quota(up).guarantee(name);
                if (guaranteed > 0 && !role().within(quotas.role(up))) {
                    lower.merge(quotas.role(up), part, (some, more) -> Math.min(guaranteed, some + more));
                }
            }
        }
        return lower.entrySet().stream()
                .map(entry -> new Lower(entry.getKey(), new Scalar(entry.getValue())))
                .toList();
    }
}
