package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.workload.Turn;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A placement pass over all offers of one event. Both workloads and agents are visited round-robin, so that neither a
 * large app nor the first agent gets every launch. Each offer is accepted or declined in the same batch.
 *
 * <p>Revocable workloads are placed after regular ones, on the agent with the most revocable resources left, where an
 * eviction is least likely. An offer that the master held for a workload is used only for that workload.
 *
 * <p>With {@link Packing}, regular workloads go to the agents in use first, while the tasks of one workload are still spread.
 *
 * <p>Rented agents are used only if no owned one fits, and are filled one by one.
 */
@Experimental
public final class OfferRound<K, G, W> {
    /** The maximum number of launches per round, which keeps a turn well within the callback time limit. */
    public static final int LAUNCHES_MAX = 2_000;
    /** The limit on the total size of the tasks per round, which keeps the batch within its size limit. */
    public static final int LAUNCH_CHARS_MAX = 4 * 1024 * 1024;
    /** Of all records that frameworks keep of what one round launches, for the same reason. */
    static final int RECORD_CHARS_MAX = 2 * 1024 * 1024;

    /** What such a record has at most, roughly, besides the attributes of its agent. */
    private static final int RECORD_CHARS = 1024;

    /**
     * Packing compares every offer for every task. If that would take more comparisons than this, it ranks the offers once for each
     * workload, and beyond that, the rest of the round takes the agents in turn.
     */
    public static final int COMPARISONS_MAX = 200_000;

    public static final Filters NOBODY_WAITS = new Filters(Duration.ofMinutes(2));
    public static final Filters SOMEBODY_WAITS = new Filters(Duration.ofSeconds(5));

    private final OfferMatcher<W> matcher;
    private final OfferLedgers<G> ledgers;
    private final Placement<K, G, W> placement;
    private final Turn turn;
    private final List<AgentOffer> all;
    private final List<AgentOffer> offers;
    private final Map<String, List<AgentOffer>> held = new HashMap<>();
    private final Set<Pair<G>> refused = new HashSet<>();
    private final Set<G> hopeless = new HashSet<>();
    private final Set<Role> waiting = new HashSet<>();
    private final List<AgentOffer> owned;
    private final List<AgentOffer> fallback;
    private final Map<G, PackedOrder> packed = new HashMap<>();
    private final Packing packing;
    private int comparisons;
    private boolean ranksOnce;
    private int nextOffer;
    private int launched;
    private long chars;
    private long recordChars;

    private record Pair<G>(G kind, AgentOffer offer) {}

    public OfferRound(
            OfferMatcher<W> matcher,
            OfferLedgers<G> ledgers,
            Placement<K, G, W> placement,
            Turn turn,
            List<Offer> given) {
        this(matcher, ledgers, placement, turn, given, Packing.OFF);
    }

    /** Creates a round that may pack. */
    public OfferRound(
            OfferMatcher<W> matcher,
            OfferLedgers<G> ledgers,
            Placement<K, G, W> placement,
            Turn turn,
            List<Offer> given,
            Packing packing) {
        this.packing = packing;
        this.matcher = matcher;
        this.ledgers = ledgers;
        this.placement = placement;
        this.turn = turn;
        all = AgentOffer.combine(given, turn.now(), turn.volumes());
        offers = all.stream().filter(offer -> offer.heldFor().isEmpty()).toList();
        all.forEach(offer -> offer.heldFor()
                .ifPresent(id ->
                        held.computeIfAbsent(id, absent -> new ArrayList<>()).add(offer)));
        var staying = offers.stream().filter(offer -> offer.leaving().isEmpty()).toList();
        owned = RentedAgents.owned(staying);
        fallback = Stream.concat(
                        RentedAgents.fullestFirst(staying).stream(),
                        offers.stream().skip(staying.size()))
                .toList();
    }

    /** Returns all offers of this round, including those that are used up. */
    public List<AgentOffer> offers() {
        return all;
    }

    /** Launches the tasks that fit, starting with the first of {@code wanted}, and responds to every offer. */
    public void run(List<Launchable<K>> wanted) {
        place(wanted);
        answer();
    }

    /**
     * Places the tasks that fit. Call it once for each priority, highest first, and then call {@link #answer}. Pass
     * revocable workloads no earlier than the last regular ones.
     */
    public void place(List<Launchable<K>> wanted) {
        if (full()) {
            return;
        }
        long launches = Math.min(
                LAUNCHES_MAX, wanted.stream().mapToLong(Launchable::count).sum());
        ranksOnce |= comparisons + launches * owned.size() > COMPARISONS_MAX;
        var revocable = new ArrayList<Launchable<K>>();
        placeInTurn(held.isEmpty() ? wanted : placeOnHeld(wanted), (next, work) -> {
            if (placement.claim(work).revocable()) {
                revocable.add(next);
                return false;
            }
            return placeOne(next.key(), work, order(next.key(), work));
        });
        if (!revocable.isEmpty()) {
            var ranking = new RevocableRanking(owned);
            placeInTurn(revocable, (next, work) -> placeOne(next.key(), work, ranking::launchOnFirst));
        }
    }

    private AgentOrder order(K key, W work) {
        var affinity = placement.affinity(work);
        if (affinity.isPresent()) {
            return launch -> byAffinity(affinity.get()).anyMatch(launch);
        }
        var order = packed.get(placement.kind(key));
        // The ranking forgets an offer that is turned down, as one without the models is at first.
        boolean ranks = ranksOnce && placement.models(work).isEmpty();
        if (!packing.enabled() || owned.size() < 2 || ((order == null || !ranks) && comparisons >= COMPARISONS_MAX)) {
            return this::nextInTurn;
        }
        comparisons += order == null || !ranks ? owned.size() : 0;
        if (order == null) {
            order = new PackedOrder(
                    owned, packing, placement.size(work), placement.claim(work), placement.replicas(key));
            packed.put(placement.kind(key), order);
        }
        return ranks ? order::launchOnFirstRanked : order::launchOnFirst;
    }

    /** Rendezvous hashing (Thaler and Ravishankar): an agent that comes or goes does not reorder the others. */
    private Stream<AgentOffer> byAffinity(String name) {
        return owned.stream()
                .map(offer -> Map.entry(
                        UUID.nameUUIDFromBytes(
                                (name + "\n" + offer.agentId().value()).getBytes(StandardCharsets.UTF_8)),
                        offer))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue);
    }

    /** Launches workloads on the offers that are held for them, and returns what is left to place. */
    private List<Launchable<K>> placeOnHeld(List<Launchable<K>> wanted) {
        var rest = new ArrayList<Launchable<K>>();
        for (var next : wanted) {
            int count = next.count();
            for (var offer : held.getOrDefault(placement.demandId(next.key()), List.of())) {
                while (count > 0 && !full() && tryLaunch(next.key(), placement.work(next.key()), offer)) {
                    count--;
                }
            }
            if (count > 0 && !offers.isEmpty()) {
                rest.add(new Launchable<>(next.key(), count));
            }
        }
        return rest;
    }

    private boolean tryLaunch(K key, W work, AgentOffer offer) {
        var kind = placement.kind(key);
        var claim = placement.claim(work);
        boolean fits = offer.role().equals(claim.role()) && fits(work, kind, offer);
        if (fits) {
            launch(key, kind, claim, offer);
            if (packing.enabled()) {
                packing.launched(placement.size(work));
            }
        }
        return fits;
    }

    private void placeInTurn(List<Launchable<K>> wanted, BiPredicate<Launchable<K>, W> placeOne) {
        var queue = new ArrayDeque<>(wanted);
        while (!queue.isEmpty() && !full()) {
            var next = queue.removeFirst();
            if (!hopeless.contains(placement.kind(next.key()))
                    && placeOne.test(next, placement.work(next.key()))
                    && next.count() > 1) {
                queue.addLast(new Launchable<>(next.key(), next.count() - 1));
            }
        }
    }

    /** Returns whether the round has reached a limit, so that further launches need another round. */
    public boolean full() {
        return launched >= Math.min(LAUNCHES_MAX, turn.launchesMax())
                || chars >= LAUNCH_CHARS_MAX
                || recordChars >= RECORD_CHARS_MAX
                || !placement.hasRoom();
    }

    /** An order in which the owned agents that are not leaving are tried. */
    private interface AgentOrder {
        /** Passes offers to {@code launch} until it succeeds, and returns whether it did. */
        boolean launchOnFirst(Predicate<AgentOffer> launch);
    }

    /** Launches on the first agent that fits, and on a rented or leaving agent only if no other fits. */
    private boolean placeOne(K key, W work, AgentOrder order) {
        Predicate<AgentOffer> launch = offer -> tryLaunch(key, work, offer);
        var models = placement.models(work);
        if (launchBesideModels(key, models, order, launch)
                || order.launchOnFirst(launch)
                || (!models.isEmpty()
                        && fallback.stream()
                                .filter(offer -> offer.leaving().isEmpty() && offer.cached(models) > 0)
                                .anyMatch(launch))
                || fallback.stream().anyMatch(launch)) {
            return true;
        }
        hopeless.add(placement.kind(key));
        waiting.add(placement.claim(work).role());
        return false;
    }

    /** Tries the agents with the most models first. Those with a replica are left out, or a rollout would gather all on one. */
    private boolean launchBesideModels(K key, List<String> models, AgentOrder order, Predicate<AgentOffer> launch) {
        if (models.isEmpty()) {
            return false;
        }
        var occupied = placement.replicas(key).orElse(List.of()).stream()
                .map(Packing.Replica::agentId)
                .collect(Collectors.toSet());
        return owned.stream()
                .filter(offer -> offer.cached(models) > 0 && !occupied.contains(offer.agentId()))
                .collect(Collectors.groupingBy(offer -> offer.cached(models), TreeMap::new, Collectors.toSet()))
                .descendingMap()
                .values()
                .stream()
                .anyMatch(holders -> order.launchOnFirst(offer -> holders.contains(offer) && launch.test(offer)));
    }

    private boolean nextInTurn(Predicate<AgentOffer> launch) {
        for (int tried = 0; tried < owned.size(); tried++) {
            int at = (nextOffer + tried) % owned.size();
            if (launch.test(owned.get(at))) {
                nextOffer = at + 1;
                return true;
            }
        }
        return false;
    }

    private boolean fits(W work, G kind, AgentOffer offer) {
        var pair = new Pair<>(kind, offer);
        if (refused.contains(pair)) {
            return false;
        }
        var answer = matcher.match(work, offer);
        if (answer.verdict() instanceof Verdict.Yes) {
            return true;
        }
        refused.add(pair);
        ledgers.answered(kind, offer, answer, turn.now());
        return false;
    }

    private void launch(K key, G kind, RoleClaim claim, AgentOffer offer) {
        var group = placement.launchGroup(key, offer);
        var tasks = group.map(SchedulerCall.LaunchGroup::tasks).orElseGet(() -> List.of(placement.launch(key, offer)));
        group.ifPresentOrElse(given -> offer.launchGroup(given, claim), () -> offer.launch(tasks.getFirst(), claim));
        ledgers.answered(kind, offer, OfferMatcher.Answer.YES, turn.now());
        for (var task : tasks) {
            launched++;
            chars += TaskSize.of(task);
            recordChars += RECORD_CHARS + offer.attributeChars();
        }
    }

    /** A round that is full says nothing of what is left, so it filters nothing. */
    private Filters filters(Role role) {
        return full() ? Filters.NONE : waiting.contains(role) ? SOMEBODY_WAITS : NOBODY_WAITS;
    }

    /** Accepts or declines every offer. Call it once. */
    public void answer() {
        var declined = new LinkedHashMap<Filters, List<OfferId>>();
        for (var offer : all) {
            // Other workloads have not seen what is left of a held offer.
            var filters = offer.heldFor().isPresent() ? Filters.NONE : filters(offer.role());
            if (offer.operations().isEmpty()) {
                declined.computeIfAbsent(filters, same -> new ArrayList<>()).addAll(offer.ids());
            } else {
                turn.call(new Accept(offer.ids(), offer.operations(), filters));
            }
        }
        declined.forEach((filters, ids) -> turn.call(new Decline(ids, filters)));
    }
}
