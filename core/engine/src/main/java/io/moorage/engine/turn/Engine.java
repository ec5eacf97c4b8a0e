package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.AllocationIndex;
import io.moorage.engine.allocation.Plan;
import io.moorage.engine.allocation.QuotaGate;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Deadline;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.Result.Outcome;
import io.moorage.engine.command.View;
import io.moorage.engine.command.dispatch.GatedParts;
import io.moorage.engine.command.dispatch.Handlers;
import io.moorage.engine.command.explain.ExplainHandler;
import io.moorage.engine.command.resources.ClusterResourceUse;
import io.moorage.engine.command.resources.ResourceNames;
import io.moorage.engine.discovery.AddressFeed;
import io.moorage.engine.discovery.ProtectionFeed;
import io.moorage.engine.discovery.RouteFeed;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.explain.Explainer;
import io.moorage.engine.explain.RecentDecisions;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.engine.mesh.MeshFeed;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.offer.OfferCycle;
import io.moorage.engine.offer.OutsidePlans;
import io.moorage.engine.offer.PlanMadeHandler;
import io.moorage.engine.sharing.PreemptHandler;
import io.moorage.engine.sharing.Sharing;
import io.moorage.engine.sharing.StarvedRoles;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.volumes.VolumeController;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns commands into turns: decides, applies at once, numbers. Knows nothing of commits; one thread only. */
final class Engine {
    private final EngineConfig config;
    private final CapabilityGate capabilities;
    private final Handlers handlers;
    private final DecisionNotes notes;
    private final Deadlines deadlines;
    private final AllocationIndex allocation;
    private final OutsidePlans outside;
    private final StarvedRoles starved;
    private final Sharing sharing;
    private final EmptiedAgents emptied = new EmptiedAgents();
    private final AgentsToVacate vacate;
    private final AgentSetEvents agentSet = new AgentSetEvents();
    private final VolumeFeed volumeFeed = new VolumeFeed();
    private final AddressFeed addresses;
    private final RouteFeed routes;
    private final ProtectionFeed protection = new ProtectionFeed();
    private final MeshFeed mesh;
    private final RentedAgents rented = new RentedAgents();
    private final ClusterResourceUse clusterUse = new ClusterResourceUse();
    private final ResourceNames resourceNames = new ResourceNames();
    private final VolumeController volumes;
    private ClusterState state;
    private long turns;

    Engine(EngineConfig config, Allocators allocators, Decided decided, CapabilityGate capabilities) {
        this.config = config;
        mesh = new MeshFeed(decided);
        this.capabilities = capabilities;
        allocation = new AllocationIndex(config.allocation());
        outside = new OutsidePlans(allocators.outside());
        var recent = new RecentDecisions(config.decisionsKept());
        notes = new DecisionNotes(recent);
        starved = new StarvedRoles(config.preemptAfter());
        sharing = new Sharing(current -> new QuotaGate(allocation, current), starved::isNominated);
        addresses = new AddressFeed(decided);
        routes = new RouteFeed(decided);
        volumes = new VolumeController(sharing);
        handlers = new Handlers(
                new OfferCycle(allocators, outside, allocation, sharing::waiting),
                new PlanMadeHandler(outside, allocation),
                new PreemptHandler(starved, sharing),
                new ExplainHandler(new Explainer(now -> planner(allocators, now), allocation, recent, starved::note)),
                sharing,
                addresses,
                routes,
                mesh,
                rented,
                volumes);
        deadlines = new Deadlines(config, decided);
        vacate = new AgentsToVacate(decided);
        state = ClusterAppliers.begin(decided);
    }

    /** Of a plan that is made elsewhere nothing is known before it is made. */
    private Explainer.Planner planner(Allocators allocators, Instant now) {
        return outside.decides(now)
                ? new Explainer.Planner(index -> new Plan(), outside.elsewhere(now, allocation.due()))
                : new Explainer.Planner(allocators.bundled(), Optional.empty());
    }

    /** The newest state, released or not. */
    ClusterState state() {
        return state;
    }

    Turn handle(Command command, Instant now) {
        if (command instanceof Command.Explain || command instanceof Command.PlanMade) {
            allocation.settle(state);
        }
        if (command instanceof Command.BeginEpoch) {
            deadlines.begin(now);
        }
        var changes = new ArrayList<Change>();
        var effects = new ArrayList<Effect>();
        var kept = new View.Allocation() {
            @Override
            public List<MadeOffer> offersOf(AgentId id) {
                return allocation.offersOf(state, id);
            }

            @Override
            public Optional<OfferEnd> endOf(long offerNumber) {
                return allocation.endOf(offerNumber);
            }

            @Override
            public Set<Role> silentRoles(FrameworkId id) {
                return allocation.silentRoles(id);
            }
        };
        var gate = command instanceof Command.PluginBatch plugin
                ? capabilities.inBatch(new BatchSize(plugin.batch(), changes, capabilities.size()))
                : capabilities;
        var applied = new Handlers.Parts() {
            @Override
            public View view() {
                return new View(state, config, kept, gate);
            }

            @Override
            public void accept(Outcome outcome) {
                for (var change : outcome.changes()) {
                    // What a pass decides is no reason for another pass.
                    if (!(command instanceof Command.Share) || change instanceof LiveChange.OfferEnded) {
                        sharing.follow(state, change, now);
                    }
                    volumes.follow(state, change, now);
                    rented.follow(state, change, now);
                    allocation.clusterResources().follow(state, change, now);
                    rented.uploads().follow(change, turns + 1);
                    apply(change);
                }
                changes.addAll(outcome.changes());
                effects.addAll(outcome.effects());
            }
        };
        var parts = new GatedParts(applied, capabilities);
        handlers.handle(parts, command, now);
        settleClusterResources(parts, now);
        volumes.settle(parts::view, parts::accept, now);
        vacate.follow(command);
        vacate.touchedMoves().forEach(agentId -> handlers.settleMoves(parts, agentId, now));
        emptied.take().forEach(agentId -> handlers.settleDrain(parts, agentId, now));
        handlers.settleInverseOffers(parts, vacate.take(), now);
        parts.accept(agentSet.settle(parts.view()));
        parts.accept(volumeFeed.settle(parts.view()));
        if (!state.decided().held()) {
            parts.accept(sharing.settle(parts::view, now));
            parts.accept(routes.settle(parts.view()));
            addresses.settle(effects, now);
            protection.settle(parts.view(), effects, now);
            mesh.settle(state.decided(), effects, now);
        }
        notes.note(state, command, changes, effects, now);
        starved.follow(state.decided(), now);
        return new Turn(++turns, changes, effects, state);
    }

    private void settleClusterResources(Handlers.Parts parts, Instant now) {
        parts.accept(clusterUse.settle(state));
        parts.accept(resourceNames.settle(parts.view()));
        for (var offer : allocation.clusterResources().settle(allocation, state, sharing.demands(), now)) {
            var draft = new Result.Draft();
            Rescinds.offer(parts.view(), draft, offer, OfferEnd.Cause.HELD);
            parts.accept(draft.build());
        }
    }

    private void apply(Change change) {
        var before = state;
        state = ClusterAppliers.apply(before, change);
        deadlines.follow(change);
        deadlines.followMoves(change, state.decided());
        allocation.follow(before, change, state);
        emptied.follow(before, change, state);
        vacate.follow(change, state);
        agentSet.follow(before, change);
        volumeFeed.follow(before, change);
        addresses.follow(change);
        routes.follow(change, state.decided());
        protection.follow(change);
        mesh.follow(change);
        clusterUse.follow(change, state);
        resourceNames.follow(change);
    }

    /** The cycle that has become due since the last one, if any. */
    Optional<Turn> makeOffers(Instant now) {
        boolean due = offersDue(now);
        sharing.offersMade();
        if (!due) {
            return Optional.empty();
        }
        allocation.settle(state);
        var turn = handle(new Command.MakeOffers(), now);
        allocation.lookedAt(outside.decides(now));
        return Optional.of(turn)
                .filter(made -> !made.changes().isEmpty() || !made.effects().isEmpty());
    }

    boolean offersDue(Instant now) {
        return !state.decided().held()
                && !outside.awaits(now)
                && !sharing.delaysOffers(now)
                && (allocation.due() || outside.isLate(now));
    }

    boolean offersWanted() {
        return allocation.wanted();
    }

    /** What the state says otherwise than what cycles are decided on. */
    List<String> allocationProblems() {
        return allocation.problems(state);
    }

    void paused(Duration pause) {
        deadlines.extendReturns(pause);
        volumes.paused(pause);
    }

    Turn clockStepped(Duration step, Instant now) {
        deadlines.shift(step);
        volumes.clockStepped();
        starved.shift(step);
        sharing.clockStepped(step, now);
        rented.clockStepped(now);
        allocation.clusterResources().clockStepped(now);
        outside.shift(step);
        addresses.clockStepped(step);
        protection.clockStepped(step);
        mesh.clockStepped(step);
        return handle(new Command.PassTime(List.of(new Deadline.ClockStep(step))), now);
    }

    Optional<Turn> passTime(Instant now) {
        var due = state.decided().held() ? deadlines.dueDuringHold(now) : deadlines.due(now);
        return due.isEmpty() && nextRound().filter(at -> !at.isAfter(now)).isEmpty()
                ? Optional.empty()
                : Optional.of(handle(new Command.PassTime(due), now));
    }

    /** Ends tasks for roles that have been starved for long enough, if it is time to look. */
    Optional<Turn> preempt(Instant now) {
        return nextPreemption()
                .filter(at -> !at.isAfter(now))
                .map(at -> handle(new Command.Preempt(), now))
                .filter(turn -> !turn.changes().isEmpty());
    }

    /** Plans for reported demand, if it is time to. */
    Optional<Turn> share(Instant now) {
        return nextSharing()
                .filter(at -> !at.isAfter(now))
                .map(at -> handle(new Command.Share(), now))
                .filter(turn -> !turn.changes().isEmpty() || !turn.effects().isEmpty());
    }

    void took(Instant began, Duration length) {
        sharing.took(began, length);
    }

    Optional<Instant> nextSharing() {
        return state.decided().held() ? Optional.empty() : sharing.nextPass();
    }

    SharingStatus sharing() {
        return sharing.status();
    }

    private Optional<Instant> nextPreemption() {
        return state.decided().held() ? Optional.empty() : starved.nextLook();
    }

    /** A restored plugin has outdated addresses, so agents keep theirs during the hold. */
    private Optional<Instant> nextAddresses() {
        return state.decided().held()
                ? Optional.empty()
                : Deadlines.earlier(Deadlines.earlier(addresses.nextRound(), protection.nextRound()), mesh.nextRound());
    }

    private Optional<Instant> nextRound() {
        return Deadlines.earlier(
                Deadlines.earlier(nextAddresses(), volumes.nextRound()),
                allocation.clusterResources().nextRound());
    }

    Optional<Instant> nextDeadline() {
        return Deadlines.earlier(
                Deadlines.earlier(deadlines.next(), nextRound()), Deadlines.earlier(nextPreemption(), nextSharing()));
    }

    /** When the plan that is on its way is given up; at its time {@link #makeOffers} does so. */
    Optional<Instant> planDeadline() {
        return outside.deadline();
    }

    List<DurableChange> durable(Turn turn) {
        return turn.changes().stream()
                .filter(DurableChange.class::isInstance)
                .map(DurableChange.class::cast)
                .toList();
    }
}
