package io.moorage.engine.allocation;

import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.demand.Demand;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterResources;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.ResourceUse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The leader's record of the offers that contain cluster resources. While another claimant wants such a resource, an offer
 * keeps it only for {@link #PATIENCE}, and a claimant that left it unused pauses for a multiple of the time that it had it.
 */
public final class ClusterResourceOffers {
    public static final Duration PATIENCE = Duration.ofSeconds(2);

    /** One claimant can waste at most a sixteenth of the time. */
    private static final int PAUSE_FACTOR = 15;

    private static final Duration HELD_MIN = Duration.ofMillis(10);

    private final Map<OfferId, Offered> offered = new LinkedHashMap<>();
    private final Map<Claimant, Instant> pausedUntil = new HashMap<>();
    private final Map<Claimant, Integer> lastSlots = new HashMap<>();
    private final Map<Claimant, Resources> liftedFor = new HashMap<>();
    private Map<FrameworkId, ? extends Map<String, Demand>> demands = Map.of();
    private boolean due;

    private record Offered(Claimant holder, Resources amounts, Instant since, Instant checkAt) {}

    /** Follows one change that is applied to the given state. */
    public void follow(ClusterState before, Change change, Instant now) {
        var declared = before.decided().clusterResources();
        if (!declared.anyDeclared() && !(change instanceof DurableChange.ClusterResourceSet)) {
            return;
        }
        due = true;
        switch (change) {
            case LiveChange.OffersMade c -> made(before, c, now);
            case LiveChange.OfferEnded c ->
                Optional.ofNullable(offered.remove(c.offerId())).ifPresent(offer -> pause(offer, now));
            case LiveChange.TasksLaunched c -> used(declared, new Claimant(c.frameworkId(), c.role()), c.resources());
            case LiveChange.ExecutorAdded c -> {
                var use = ResourceUse.of(c.executor());
                used(declared, new Claimant(use.frameworkId(), use.role()), use.resources());
            }
            case LiveChange.FrameworkRemoved c -> {
                lastSlots.keySet().removeIf(claimant -> claimant.frameworkId().equals(c.frameworkId()));
                liftedFor.keySet().removeIf(claimant -> claimant.frameworkId().equals(c.frameworkId()));
            }
            default -> {}
        }
    }

    private void made(ClusterState before, LiveChange.OffersMade made, Instant now) {
        long number = made.firstNumber();
        for (var column : made.columns()) {
            for (var resources : column.resources()) {
                var amounts = before.decided().clusterResources().within(resources);
                if (!amounts.isEmpty()) {
                    offered.put(
                            before.live().offers().idOf(number),
                            new Offered(column.claimant(), amounts, now, now.plus(PATIENCE)));
                }
                number++;
            }
        }
    }

    private void pause(Offered offer, Instant now) {
        var held = Collections.min(List.of(
                PATIENCE, Collections.max(List.of(HELD_MIN, Duration.between(offer.since(), now)))));
        pausedUntil.put(offer.holder(), now.plus(held.multipliedBy(PAUSE_FACTOR)));
    }

    private void used(ClusterResources declared, Claimant claimant, Resources resources) {
        if (!declared.within(resources).isEmpty()) {
            pausedUntil.remove(claimant);
            liftedFor.remove(claimant);
        }
    }

    /** Ends a turn, and returns the offers that have kept another claimant waiting for too long. */
    @SuppressWarnings("ReferenceEquality") // the map is immutable, and replaced with every report
    public List<MadeOffer> settle(
            AllocationIndex index,
            ClusterState state,
            Map<FrameworkId, ? extends Map<String, Demand>> reported,
            Instant now) {
        if (!state.decided().clusterResources().anyDeclared()) {
            pausedUntil.clear();
            return List.of();
        }
        due |= pausedUntil.values().removeIf(until -> !until.isAfter(now));
        due |= reported != demands;
        demands = reported;
        var overdue = new ArrayList<MadeOffer>();
        for (var entry : offered.entrySet()) {
            var offer = entry.getValue();
            if (!offer.checkAt().isAfter(now)) {
                entry.setValue(new Offered(offer.holder(), offer.amounts(), offer.since(), now.plus(PATIENCE)));
                if (isWantedByOthers(index, offer.holder(), offer.amounts())) {
                    state.live().offers().find(entry.getKey()).ifPresent(overdue::add);
                }
            }
        }
        return overdue;
    }

    /** Returns when {@link #settle} has something to do. */
    public Optional<Instant> nextRound() {
        return offered.isEmpty() && pausedUntil.isEmpty()
                ? Optional.empty()
                : Stream.concat(offered.values().stream().map(Offered::checkAt), pausedUntil.values().stream())
                        .min(Comparator.naturalOrder());
    }

    /** Restarts all delays after a step of the clock. */
    public void clockStepped(Instant now) {
        pausedUntil.replaceAll((claimant, until) -> now);
        offered.replaceAll((id, offer) -> new Offered(offer.holder(), offer.amounts(), now, now.plus(PATIENCE)));
    }

    /** Returns what is neither in use nor offered. */
    public Resources free(ClusterState state) {
        var declared = state.decided().clusterResources();
        return declared.anyDeclared()
                ? declared.total()
                        .minusUpTo(declared.inUse())
                        .minusUpTo(Resources.sum(
                                offered.values().stream().map(Offered::amounts).toList()))
                : Resources.NONE;
    }

    Resources offeredTo(Claimant claimant) {
        return Resources.sum(offered.values().stream()
                .filter(offer -> offer.holder().equals(claimant))
                .map(Offered::amounts)
                .toList());
    }

    boolean due() {
        return due;
    }

    void due(boolean isDue) {
        due = isDue;
    }

    /** Returns whether the claimant must leave these resources to others for now. */
    boolean isPaused(AllocationIndex index, Claimant claimant, Resources amounts) {
        return leftUnused(claimant) && isWantedByOthers(index, claimant, amounts);
    }

    /** Returns the claimant's demands, or empty if its framework reports none and so may want anything. */
    Optional<Stream<Demand>> demandsOf(Claimant claimant) {
        return Optional.<Map<String, Demand>>ofNullable(demands.get(claimant.frameworkId()))
                .map(own -> own.values().stream()
                        .filter(demand -> demand.role().equals(claimant.role()) && !demand.revocable()));
    }

    boolean leftUnused(Claimant claimant) {
        return pausedUntil.containsKey(claimant);
    }

    /** Returns the amounts for which a filter of the claimant was last lifted. They are served first. */
    Resources liftedFor(Claimant claimant) {
        return liftedFor.getOrDefault(claimant, Resources.NONE);
    }

    void liftedFor(Claimant claimant, Resources amounts) {
        liftedFor.put(claimant, amounts);
    }

    int lastSlot(Claimant claimant) {
        return lastSlots.getOrDefault(claimant, -1);
    }

    void lastSlot(Claimant claimant, int slot) {
        lastSlots.put(claimant, slot);
    }

    private boolean isWantedByOthers(AllocationIndex index, Claimant holder, Resources amounts) {
        var claimants = index.claimants();
        return IntStream.range(0, claimants.numbers())
                .filter(number -> Bits.holds(claimants.wanting(), number))
                .mapToObj(claimants::claimant)
                .filter(other -> !other.equals(holder))
                .anyMatch(other -> demandsOf(other)
                        .map(own -> own.flatMap(demand -> demand.shapes().stream())
                                .anyMatch(shape -> !amounts.intersect(
                                                shape.resources().scalars())
                                        .isEmpty()))
                        .orElse(true));
    }
}
