package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Shape;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.Sorters;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.OutstandingOffers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What a cycle reads, kept up change by change so that a cycle begins with nothing to gather: what is free of each agent, who refuses
 * it, who wants offers, and each one's share. Mutable, in arrays by slot and by claimant; belongs to the loop of the leader, follows
 * from changes alone and is never published. It holds nothing that {@link ClusterState} has, except filters, which nobody else needs
 * and which end with their leader.
 */
public final class AllocationIndex {
    private final Dimensions dimensions = new Dimensions();
    private final ShareTree shares = new ShareTree(dimensions);
    private final Claimants claimants = new Claimants(dimensions, shares);
    private final Minimums minimums;
    private final AgentTable agents;
    private final FilterTable filters = new FilterTable();
    private final RoleQuotas quotas = new RoleQuotas();
    private final Eligibility eligibility = new Eligibility();
    private final Slices slices = new Slices();
    private final KnownKinds known = new KnownKinds();
    private final Optimists optimists = new Optimists();
    private final Nominations nominations = new Nominations();
    private final SilentClaimants silent = new SilentClaimants();
    private final RevocableLedger revocable = new RevocableLedger(dimensions, claimants);
    private final HeldOffers held;
    private final Accounts accounts;
    private final Sorters sorters;
    private final OfferRules rules;
    private final FollowedChanges changes;
    private final EndedOffers ended = new EndedOffers();
    private final DeviceTable devices = new DeviceTable();
    private final ClusterResourceOffers clusterResources = new ClusterResourceOffers();

    private long[] refusing = new long[1];

    public AllocationIndex(AllocationConfig config) {
        minimums = new Minimums(dimensions, config.minAllocatable());
        agents = new AgentTable(dimensions, minimums);
        accounts = new Accounts(dimensions, shares, claimants, revocable, config.fairShareExcluded());
        sorters = config.sorters();
        rules = OfferRules.of(config);
        held = new HeldOffers(claimants, slices, config.offersMax());
        changes = new FollowedChanges(this);
    }

    /** Follows one change that made {@code after} of {@code before}. */
    public void follow(ClusterState before, Change change, ClusterState after) {
        changes.follow(before, change, after);
    }

    /** The outstanding offers of an agent. */
    public List<MadeOffer> offersOf(ClusterState state, AgentId agentId) {
        int slot = agents.slot(agentId);
        var offers = new ArrayList<MadeOffer>();
        if (slot >= 0) {
            for (long number : agents.offers(slot)) {
                state.live().offers().find(number).ifPresent(offers::add);
            }
        }
        return offers;
    }

    /** Whether a cycle could make an offer that the one before could not. */
    public boolean due() {
        return agents.anyDue()
                || optimists.anyLate()
                || clusterResources.due()
                || (!revocable.wanted().isEmpty() && agents.anyChanged());
    }

    /** Whether it is due for somebody who wants more than before, not only for what became free. */
    public boolean wanted() {
        return agents.anyWanted();
    }

    /** Counts what was only noted until now; before each plan. */
    public void settle(ClusterState state) {
        accounts.countCluster(state.decided().clusterResources().totals());
        if (quotas.follow(state.decided().roles())) {
            shares.weigh(quotas.decided());
            revocable.shares().weigh(quotas.decided());
        }
        shares.sorted(
                sorters, Tickets.seed(sorters.seed(), state.live().offers().nextNumber()));
        agents.settle(state);
        shares.settle();
        revocable.shares().settle();
    }

    /** Adds revocable resources to a plan, and returns the outstanding offers to rescind; of a settled index. */
    public List<MadeOffer> addRevocable(ClusterState state, Plan plan) {
        var changed = agents.takeChanged();
        return revocable.wanted().isEmpty() || changed.isEmpty()
                ? List.of()
                : new RevocableCycle(this, state, plan).run(changed);
    }

    /** Returns by how much roles exceed their limits with their revocable tasks, if that may have changed; of a settled index. */
    public SortedMap<Role, Resources> excessOverLimits(ClusterState state) {
        if (!revocable.takeLimitsUnchecked() || revocable.wanted().isEmpty() || quotas.isEmpty()) {
            return Collections.emptySortedMap();
        }
        var limits = new RevocableLimits(this);
        return limits.excess().isEmpty()
                ? Collections.emptySortedMap()
                : limits.without(state.live().offers().all()).excess();
    }

    /** Whether a plan could grant anything; of a settled index. */
    public boolean anythingToGrant() {
        return agents.anyToLookAt() && claimants.wantingCount() > 0;
    }

    /** What became of the last look is worth nothing. */
    public void lookAgain() {
        agents.allDue();
    }

    /** Something of that agent was not granted as it was meant to be. */
    public void lookAgain(AgentId agentId) {
        int slot = agents.slot(agentId);
        if (slot >= 0) {
            agents.due(slot);
        }
    }

    /** The offers of a plan, with all that share them; of a settled index. */
    public List<ClaimantOffers> shared(List<ClaimantOffers> columns) {
        return optimists.share(this, columns);
    }

    /** Who may accept which offers that are out already, and could not before; of a settled index. */
    public List<OffersShared> joined(OutstandingOffers offers) {
        return optimists.join(this, offers);
    }

    /** Why the offer of that number is over; absent if whoever held it ended it, or many others have ended since. */
    public Optional<OfferEnd> endOf(long offerNumber) {
        return ended.of(offerNumber);
    }

    /** In which roles the framework left offers unanswered and has not spoken since. */
    public Set<Role> silentRoles(FrameworkId frameworkId) {
        return silent.roles(this, frameworkId);
    }

    /** A claimant that left offers unanswered and may have what the plan leaves; of a settled index. */
    public Optional<Claimant> askAgain(Plan plan) {
        return silent.askAgain(this, plan);
    }

    /** What an allocator elsewhere decides on; of a settled index. */
    public Snapshot snapshot(ClusterState state, long number) {
        return snapshot(state, number, claimant -> List.of());
    }

    /** Returns a snapshot that also has each claimant's waiting tasks. */
    public Snapshot snapshot(ClusterState state, long number, Function<Claimant, List<Shape>> waiting) {
        devices.refresh(agents, state);
        return new Snapshot(this, state, number, waiting);
    }

    public ClusterResourceOffers clusterResources() {
        return clusterResources;
    }

    DeviceTable devices() {
        return devices;
    }

    EndedOffers ended() {
        return ended;
    }

    Accounts accounts() {
        return accounts;
    }

    /** Of some of an agent, what the claimant may ever be offered: its own and everybody's, of kinds that it knows. */
    Resources usable(int claimant, Resources some) {
        return some.special().isEmpty()
                ? some
                : known.usable(
                        claimant,
                        some.allocatableTo(claimants.claimant(claimant).role()));
    }

    /** Whether the claimant would be offered some of that if nobody else wanted it. */
    boolean mayHave(int claimant, int slot, Resources some) {
        var own = slices.of(claimant, usable(claimant, some));
        return !own.isEmpty()
                && !Bits.holds(barred(slot), claimant)
                && minimums.reached(claimant, own)
                && !filters.refuses(slot, claimant, own);
    }

    /**
     * A cycle has looked at all that was due.
     *
     * @param leaves whether it may leave what somebody wants, for reasons of its own
     */
    public void lookedAt(boolean leaves) {
        if (!leaves && quotas.isEmpty() && held.unbounded()) {
            agents.keepNone();
        } else {
            agents.keep(this::wantedBySome);
        }
        agents.lookedAt();
        optimists.lookedAt();
        if (silent.takeAskedAgain()) { // the cycle itself left it something, and another is due to it
            agents.allDue();
            optimists.lookAgain();
        }
    }

    private boolean wantedBySome(int slot) {
        var free = agents.free(slot);
        return !free.special().isEmpty() || !Bits.isWithin(claimants.wanting(), refusing(slot, free));
    }

    /** The claimants that rules bar from the agent, and where it is kept for a role all that are not in it. Not to be kept or changed. */
    long[] barred(int slot) {
        var barred = eligibility.barred(slot);
        return nominations.isEmpty() ? barred : nominations.withOthers(slot, barred, claimants);
    }

    /** The claimants that get nothing of that bundle of the agent: refused, barred, or not worth it. Not to be kept. */
    long[] refusing(int slot, Resources free) {
        var refused = filters.refusing(slot, free);
        var barred = barred(slot);
        if (minimums.alike() && barred.length == 0) {
            return refused;
        }
        if (minimums.alike() && refused.length == 0) {
            return barred;
        }
        int words = Math.max(claimants.wanting().length, Math.max(refused.length, barred.length));
        if (refusing.length != words) {
            refusing = new long[words];
        }
        for (int word = 0; word < words; word++) {
            refusing[word] = (word < refused.length ? refused[word] : 0) | (word < barred.length ? barred[word] : 0);
        }
        if (!minimums.alike()) {
            minimums.addUnreached(free, claimants.wanting(), refusing);
        }
        return refusing;
    }

    /** What the state says otherwise than this index, a sentence for each; none unless there is a mistake in it. Slow. */
    public List<String> problems(ClusterState state) {
        return IndexCheck.problems(this, state);
    }

    /** Whose turn it was where a plan offers something to somebody else, a sentence for each; of the settled index that it was made of. Slow. */
    public List<String> unfair(Plan plan) {
        return FairnessCheck.problems(this, plan);
    }

    ShareTree shares() {
        return shares;
    }

    Claimants claimants() {
        return claimants;
    }

    AgentTable agents() {
        return agents;
    }

    FilterTable filters() {
        return filters;
    }

    Eligibility eligibility() {
        return eligibility;
    }

    Optimists optimists() {
        return optimists;
    }

    SilentClaimants silent() {
        return silent;
    }

    Nominations nominations() {
        return nominations;
    }

    Minimums minimums() {
        return minimums;
    }

    Slices slices() {
        return slices;
    }

    HeldOffers held() {
        return held;
    }

    OfferRules rules() {
        return rules;
    }

    Dimensions dimensions() {
        return dimensions;
    }

    RoleQuotas quotas() {
        return quotas;
    }

    RevocableLedger revocable() {
        return revocable;
    }

    KnownKinds known() {
        return known;
    }
}
