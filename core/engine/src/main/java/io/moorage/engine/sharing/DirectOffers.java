package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.OfferSlice;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.allocation.QuotaGate;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.UnrenderedOffers;
import io.moorage.engine.effect.UnrenderedOffers.Column;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.link.Capabilities;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Makes offers for held work without the allocator. They respect quota and the offer limit, but not filters, slices or minimum sizes. */
final class DirectOffers {
    /** What became of an attempt. */
    enum Outcome {
        MADE,
        /** Other offers are in the way and will soon be answered or rescinded. */
        WAIT,
        DENIED
    }

    /** @param resources the unreserved scalars and any specific ports */
    record Row(LiveAgent agent, Resources resources, int tasks) {}

    private final View view;
    private final Result.Draft draft;
    private final Supplier<QuotaGate> gates;
    private final Predicate<OfferId> direct;
    private final Instant now;
    private final Map<AgentId, Resources> left = new HashMap<>();
    private final Set<OfferId> rescinded = new HashSet<>();
    private final Map<FrameworkId, Integer> counts = new HashMap<>();
    private @Nullable QuotaGate gate;
    private long nextNumber;
    private List<OfferId> lastMade = List.of();
    private final List<ClaimantOffers> columns = new ArrayList<>();
    private final Map<FrameworkId, List<Column>> events = new LinkedHashMap<>();

    /** @param direct whether an outstanding offer is a direct one, which is never rescinded */
    DirectOffers(View view, Result.Draft draft, Supplier<QuotaGate> gates, Predicate<OfferId> direct, Instant now) {
        this.view = view;
        this.draft = draft;
        this.gates = gates;
        this.direct = direct;
        this.now = now;
        nextNumber = view.live().offers().nextNumber();
    }

    static boolean wantsOffers(View view, Claimant claimant) {
        return view.live()
                        .framework(claimant.frameworkId())
                        .filter(framework -> framework.connected()
                                && framework.info().roles().contains(claimant.role())
                                && !framework.suppressed().contains(claimant.role()))
                        .isPresent()
                && !view.allocation().silentRoles(claimant.frameworkId()).contains(claimant.role());
    }

    /** Makes all of the offers or none. */
    Outcome offer(Claimant claimant, Optional<String> heldFor, List<Row> rows) {
        var ofCluster = Resources.sum(rows.stream().map(this::ofCluster).toList());
        if (!ofCluster.isEmpty() && !rows.stream().allMatch(this::isCapable)) {
            return Outcome.DENIED;
        }
        if (!ofCluster.isEmpty() && !gate().isFree(ofCluster)) {
            return Outcome.WAIT;
        }
        int before = rescinded.size();
        boolean clear = true;
        for (var row : rows) {
            clear &= clearWay(claimant, row);
        }
        if (!clear) {
            return Outcome.WAIT;
        }
        if (!withinOfferLimit(claimant.frameworkId(), rows.size()) || !withinQuota(claimant, rows)) {
            return rescinded.size() > before ? Outcome.WAIT : Outcome.DENIED;
        }
        var framework =
                view.live().framework(claimant.frameworkId()).orElseThrow().info();
        var bundles = new ArrayList<Resources>();
        for (var row : rows) {
            var free = left(row.agent());
            var reserved = reserved(free, claimant.role()).knownTo(framework.capabilities());
            var bundle = row.resources().plus(reserved).plus(somePorts(free.minusUpTo(row.resources()), row.tasks()));
            left.put(row.agent().id(), free.beside(bundle));
            bundles.add(bundle);
        }
        var column = new ClaimantOffers(
                claimant, rows.stream().map(row -> row.agent().id()).toList(), bundles);
        columns.add(column);
        events.computeIfAbsent(claimant.frameworkId(), id -> new ArrayList<>())
                .add(new Column(nextNumber, column, heldFor));
        lastMade = LongStream.range(nextNumber, nextNumber + rows.size())
                .mapToObj(view.live().offers()::idOf)
                .toList();
        nextNumber += rows.size();
        counts.merge(claimant.frameworkId(), rows.size(), Integer::sum);
        return Outcome.MADE;
    }

    /** Returns the IDs of the offers of the last successful attempt, one for each row. */
    List<OfferId> lastMade() {
        return lastMade;
    }

    private Resources ofCluster(Row row) {
        return view.decided().clusterResources().within(row.resources());
    }

    private boolean isCapable(Row row) {
        return ofCluster(row).isEmpty() || row.agent().info().capabilities().contains(Capabilities.CLUSTER_RESOURCES);
    }

    private boolean clearWay(Claimant claimant, Row row) {
        for (var offer : view.allocation().offersOf(row.agent().id())) {
            if (rescinded.contains(offer.id()) || direct.test(offer.id()) || !isInWay(claimant, row, offer)) {
                continue;
            }
            if (offer.madeAt().plus(Times.OFFER_PATIENCE).isAfter(now)) {
                return false;
            }
            left.put(
                    row.agent().id(),
                    left(row.agent())
                            .plus(offer.resources().exclusive().nonRevocable())
                            .intersect(row.agent().unused()));
            rescinded.add(offer.id());
            gate().release(offer);
            Rescinds.offer(view, draft, offer, OfferEnd.Cause.HELD);
        }
        var free = left(row.agent());
        return free.contains(row.resources().minusUpTo(ofCluster(row)))
                && (free.ports().count()
                        >= Math.min(row.tasks(), row.agent().unused().ports().count()));
    }

    private boolean isInWay(Claimant claimant, Row row, MadeOffer offer) {
        var free = left(row.agent());
        var lacking = row.resources().minusUpTo(ofCluster(row)).minusUpTo(free);
        return !lacking.intersect(offer.resources()).isEmpty()
                || offer.resources().ports().count() > free.ports().count()
                || !reserved(offer.resources().exclusive(), claimant.role()).isEmpty();
    }

    private Resources left(LiveAgent agent) {
        return left.computeIfAbsent(agent.id(), id -> {
            var free = agent.unused();
            for (var offer : view.allocation().offersOf(id)) {
                free = free.beside(offer.resources());
            }
            return free;
        });
    }

    private static Resources reserved(Resources some, Role role) {
        return some.filter(kind -> !kind.reservations().isEmpty() && !kind.revocable() && kind.allocatableTo(role));
    }

    /** Takes half of the ports, so that the agent's other resources remain useful, but at least one for each task. */
    private static Resources somePorts(Resources free, int tasks) {
        long all = free.ports().count();
        long count = Math.max(all / 2, Math.min(all, tasks));
        var ports = Resources.NONE.with(Resources.PORTS, free.ports());
        return count == 0
                ? Resources.NONE
                : new OfferSlice(new TreeMap<>(Map.of(Resources.PORTS, new Scalar(count * 1000))), 1)
                        .cut(ports)
                        .orElse(ports);
    }

    private boolean withinOfferLimit(FrameworkId frameworkId, int more) {
        int max = view.config().allocation().offersMax();
        return max == AllocationConfig.OFFERS_UNBOUNDED
                || view.live().offers().of(frameworkId).size() + counts.getOrDefault(frameworkId, 0) + more <= max;
    }

    private QuotaGate gate() {
        if (gate == null) {
            gate = gates.get();
        }
        return gate;
    }

    private boolean withinQuota(Claimant claimant, List<Row> rows) {
        return gate().take(
                        claimant,
                        Resources.sum(rows.stream()
                                .map(row -> row.resources().scalars())
                                .toList()));
    }

    /** Adds the offers to the outcome, with one event for each framework. */
    void finish() {
        if (columns.isEmpty()) {
            return;
        }
        draft.change(new LiveChange.OffersMade(view.live().offers().nextNumber(), now, columns));
        events.forEach((id, own) -> {
            var incarnation = view.live()
                    .framework(id)
                    .flatMap(LiveFramework::incarnation)
                    .orElseThrow();
            draft.effect(new Effect.SendOffers(
                    id, incarnation, new UnrenderedOffers(view.state(), own, own, view.launchPolicy())));
        });
    }
}
