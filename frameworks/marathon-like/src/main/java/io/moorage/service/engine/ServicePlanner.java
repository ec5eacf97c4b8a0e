package io.moorage.service.engine;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.rules.VolumeChangeRules;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.LaunchDelay;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppDefinition.UnreachableStrategy;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.launch.LaunchQueue;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The end of every turn: what changed is planned again, victims are killed, offers are wanted or not, one timer is set. */
final class ServicePlanner implements EventDispatcher.Planner {
    static final Duration STAGING_MAX = Duration.ofMinutes(5);
    /** The versions that one turn records as healthy. After an upgrade of the plugin, all are due at once. */
    private static final int HEALTH_RECORDS_MAX = 100;

    /** The instances whose volumes get names in one turn, apart from the rest of one service. After an upgrade, all are due at once. */
    private static final int MIGRATIONS_MAX = 100;

    private final ServiceState state;
    private final Reconciliation<Instance> reconciliation;
    private final LaunchQueue<AppId> queue;
    private final OfferLedgers<AppId> ledgers = new OfferLedgers<>();
    private final OfferDemand demand;
    private final AppDemand demands;
    private final WakeTimer timer = new WakeTimer();
    private final Alarms<AppId> reviews = new Alarms<>();
    private final PlanPacer pacer = new PlanPacer();
    private final LaunchTurns turns = new LaunchTurns();

    /** The apps whose launches in this turn need more than a smaller count in the queue. */
    private final Set<AppId> planAtOnce = new HashSet<>();

    private final Evacuations agents;
    private final LostAgents lost = new LostAgents();
    private final SingleInstances singles = new SingleInstances();
    private final Shutdowns shutdowns;
    private final OwnerStops owners;
    private final DeploymentRunner deployments;
    private final VersionHistory history;
    private final Resizes resizes;
    private final Rebalancer rebalancer;
    private final Moves moves;
    /** When the master knew the state of all agents. Until then, a lack of offers means nothing. */
    private Optional<Instant> recoveredAt = Optional.empty();
    /** When the app that is being planned must be planned again. */
    private Instant reviewAt = Instant.MAX;

    private int healthRecords;
    private int migrations;

    ServicePlanner(
            ServiceState state,
            Reconciliation<Instance> reconciliation,
            FrameworkInfo framework,
            Shutdowns shutdowns,
            DeploymentRunner deployments,
            AppDemand demands) {
        this.demands = demands;
        this.shutdowns = shutdowns;
        this.deployments = deployments;
        agents = new Evacuations(state);
        owners = new OwnerStops(state, agents);
        history = new VersionHistory(state);
        resizes = new Resizes(state);
        rebalancer = new Rebalancer(state, demands);
        moves = rebalancer.moves();
        this.state = state;
        this.reconciliation = reconciliation;
        queue = new LaunchQueue<>(Comparator.naturalOrder(), state::role);
        demand = new OfferDemand(framework, state.roles());
    }

    @Override
    public void subscribed() {
        demand.subscribed();
        agents.subscribed();

        state.touchAll();
    }

    void recovered(Instant now) {
        recoveredAt = Optional.of(now);
        rebalancer.recovered();
        state.touchAll();
    }

    @Override
    public void awake(Turn turn) {
        timer.fired();
        agents.review(turn.now());
        for (var due = reviews.due(turn.now()); due.isPresent(); due = reviews.due(turn.now())) {
            reviews.set(due.get(), Optional.empty());
            state.touch(due.get());
        }
        deployments.expire(
                turn,
                app -> resizes.waiting(app.id())
                        .map(Resizes.Wait::sentence)
                        .or(() -> owners.explain(app))
                        .orElseGet(() -> Diagnosis.cause(app, state, ledger(app.id()))));
    }

    @Override
    public void asked(Turn turn, List<InverseOffer> offers) {
        agents.asked(turn, offers, owners::awaitsOwner);
    }

    @Override
    public void offered(Turn turn, List<Offer> offers) {
        agents.offered(offers, turn.now());
        rebalancer.offered(offers, turn.now());
        offers.forEach(offer -> lost.reachable(offer.agentId()));
        queue.ripen(turn.now());
        var wanted = queue.ready().stream()
                .map(ready -> delay(ready.key(), turn.now()).isPresent() ? new Launchable<>(ready.key(), 1) : ready)
                .sorted(Comparator.<Launchable<AppId>, Instant>comparing(ready -> wakingSince(ready.key()))
                        .thenComparing(turns.order(queue.counts().values())))
                .toList();
        var placement = new InstancePlacement(
                state, ledgers, demands, moves, turn, state.volumes().cleanUp(turn, offers));
        placement.run(wanted);
        placement.launches().forEach((id, count) -> launched(turn, id, count));
        resizes.offered();
    }

    /** Keeps the queue right until the app's next plan. */
    private void launched(Turn turn, AppId id, int count) {
        turns.served(id);
        var definition = state.launchVersion(id).orElseThrow().definition();
        if (state.history(id).delay().isPresent() || moves.busy(id) || definition.resident() || definition.indexed()) {
            planAtOnce.add(id);
        } else {
            int left = Math.max(0, queue.count(id) - count);
            wait(turn, id, left, turn.now());
            demands.planned(turn, id, left, Optional.empty());
        }
    }

    /** Services whose requests have no instance at all get room first, in the order in which they woke. */
    private Instant wakingSince(AppId id) {
        return state.app(id)
                .filter(app -> app.definition().requestScale().isPresent()
                        && state.instances(id).stream().allMatch(Instance::stopping))
                .flatMap(app -> ledgers.of(id))
                .map(OfferLedger::since)
                .orElse(Instant.MAX);
    }

    /** Returns since when the app could have launched an instance, but got no suitable offer. */
    Optional<Instant> unplacedSince(App app, Instant now) {
        return ledgers.of(app.id())
                .filter(ledger -> recoveredAt.isPresent())
                .flatMap(ledger -> Stream.of(
                                Optional.of(ledger.since()),
                                ledger.lastUsedAt(),
                                delay(app, now).map(LaunchDelay::notBefore),
                                recoveredAt)
                        .flatMap(Optional::stream)
                        .max(Comparator.naturalOrder()));
    }

    /** Returns why the app's unreachable instances are not replaced yet. */
    Optional<String> pause(App app, Instant now) {
        return lost.pausedUntil()
                .filter(until -> app.definition().replacesUnreachableAtOnce()
                        && state.instances(app.id()).stream().anyMatch(instance -> lost.pauses(instance, now)))
                .map(until ->
                        "Most agents are unreachable, so replacement is paused until %s. To replace an instance now, run 'moor kill TASK'."
                                .formatted(Timestamps.print(until)))
                .or(() -> state.instances(app.id()).stream()
                        .flatMap(instance -> heldUntil(app, instance, now).stream())
                        .findFirst()
                        .map(until ->
                                "The replacement waits until %s, so that an agent that is cut off can stop the instance first."
                                        .formatted(Timestamps.print(until))));
    }

    /** Returns until when an unreachable instance keeps its place, because its agent may not have killed it yet. */
    private Optional<Instant> heldUntil(App app, Instance instance, Instant now) {
        return SingleInstances.heldUntil(app, instance, recoveredAt.orElse(now)).filter(now::isBefore);
    }

    LostAgents lostAgents() {
        return lost;
    }

    Rebalancer rebalancer() {
        return rebalancer;
    }

    OwnerStops owners() {
        return owners;
    }

    Resizes resizes() {
        return resizes;
    }

    /** How many instances each waiting app may launch. */
    SortedMap<AppId, Integer> waiting() {
        return new TreeMap<>(queue.counts());
    }

    /** Notes the event of the current turn, unless that handles a request. */
    void received(SchedulerEvent event) {
        boolean burst = event instanceof SchedulerEvent.Update
                || event instanceof SchedulerEvent.Offers
                || event instanceof SchedulerEvent.AgentsChanged
                || event instanceof SchedulerEvent.AgentRecovered;
        pacer.begin(burst ? PlanPacer.Cause.BURST : PlanPacer.Cause.OTHER);
    }

    int waiting(AppId id) {
        return queue.count(id);
    }

    Optional<OfferLedger> ledger(AppId id) {
        return ledgers.of(id);
    }

    void settle(Turn turn) {
        shutdowns.beginTurn();
        healthRecords = 0;
        migrations = 0;
        reconciliation.settle(turn);
        if (reconciliation.subscribed()) {
            state.volumes()
                    .adoptions()
                    .settle(turn, new KeptVolumes(state))
                    .forEach(id -> AppId.parse(id).ifPresent(state::touch));
        }
        rebalancer.advance(turn.now());
        for (var ids = state.takeTouched(); !ids.isEmpty(); ids = state.takeTouched()) {
            ids.forEach(id -> plan(turn, id));
            deployments.advance(ids);
        }
        pacer.endTurn();
        queue.ripen(turn.now());
        if (reconciliation.subscribed()) {
            state.volumes()
                    .settle(
                            turn,
                            demand,
                            rebalancer.withWanted(queue.readyRoles(), turn.now()),
                            rebalancer.takeRevived(queue.takeGrown()));
        }
        demands.settle(turn);
        new HistoryTrimmer(state).expireUploads(turn.now());
        setTimer(turn);
        state.flush(turn);
    }

    private void plan(Turn turn, AppId id) {
        if (state.quarantined(id)) {
            return;
        }
        var now = turn.now();
        var app = state.app(id);
        var later = app.filter(known -> !planAtOnce.remove(id))
                .flatMap(known -> pacer.postponement(known, state.instanceCount(id), now));
        if (later.isPresent()) {
            // The master offers a kept place at once, and gives it up if no instance waits for it.
            reviews.set(id, demands.keepPlaces(turn, id, queue.count(id)) ? Optional.of(now) : later);
            return;
        }
        if (migrations >= MIGRATIONS_MAX) {
            reviews.set(id, Optional.of(now));
            return;
        }
        migrations += app.map(known -> new VolumeMigration(state, turn).review(known.definition()))
                .orElse(0);
        reviewAt = Instant.MAX;
        owners.begin(id);
        app.map(App::definition).filter(AppDefinition::resident).ifPresent(resident -> {
            var kept = new KeptVolumes(state);
            kept.adopt(resident);
            kept.withoutVolumes(id).forEach(instance -> stopAt(turn, instance, now));
        });
        state.instances(id).forEach(instance -> lost.observe(instance, agents.leaving(instance.agentId(), now)));
        if (lost.review(now)) {
            state.touchAll();
        }
        state.instances(id).forEach(instance -> expire(turn, app, instance));
        if (reconciliation.subscribed()) {
            app.ifPresentOrElse(
                    known -> wakeAt(singles.correct(turn, known, state.instances(id))), () -> singles.remove(id));
        }
        app.ifPresent(known -> killUnhealthy(turn, known));
        app.ifPresent(known -> wakeAt(new WarmUp(state).review(known, now)));
        moves.review(id, instance -> agents.leaving(instance.agentId(), now), now)
                .forEach(abandoned -> shutdowns.stop(turn, abandoned));
        // A move is optional, so its replacement must prove itself as after a failure.
        var plan = deployments.plan(
                id,
                app.map(known ->
                        planner(known, now).afterFailure(delay(known, now).isPresent() || moves.underway(id))),
                recoveredAt.isPresent(),
                now);
        var stopFrom = agents.knownFrom(id, recoveredAt, now);
        resizes.mayStop(id, plan.stop(), now).stream()
                .filter(instance ->
                        app.flatMap(known -> heldUntil(known, instance, now)).isEmpty())
                .filter(instance -> !(lost.pauses(instance, now)
                        && instance.workedUntilUnreachable()
                        && app.filter(known -> known.definition().replacesUnreachableAtOnce()
                                        && known.definition().instances() > 0)
                                .isPresent()))
                .filter(instance -> stopFrom.isAfter(now) || owners.mayStop(instance, reason(app, instance, now), now))
                .forEach(instance -> stopAt(
                        turn,
                        instance,
                        stopFrom,
                        !agents.leaving(instance.agentId(), now) && !moves.leaving(instance)));
        var launched = state.launchVersion(id).map(App::version);
        // After an adoption, an earlier version may start with new, empty volumes.
        state.launchAs(
                id,
                plan.earlier()
                        .filter(earlier -> !VolumeChangeRules.startsEmpty(
                                app.orElse(earlier).definition(), earlier.definition())));
        if (demands.everyAgent().needsNewAgent(id)
                || !launched.equals(state.launchVersion(id).map(App::version))) {
            queue.remove(id); // Offers that were declined before may now be suitable.
        }
        state.launchVersion(id)
                .map(App::definition)
                .filter(AppDefinition::resident)
                .ifPresent(resident -> new ResidentVolumes(state, resident).release());
        var notBefore = app.flatMap(known -> delay(known, now)).map(LaunchDelay::notBefore);
        int launches = state.launchVersion(id)
                .map(App::definition)
                .filter(AppDefinition::indexed)
                .map(indexed -> Math.min(plan.launch(), new FreeIndexes(state, indexed).count()))
                .orElse(plan.launch());
        wait(turn, id, launches, notBefore.orElse(now));
        demands.planned(turn, id, launches, notBefore);
        evacuate(turn, id);
        app.filter(known -> known.definition().owner().isPresent())
                .ifPresent(owned -> owners.reviewMasterStops(owned, now).forEach(moving -> stopAt(turn, moving, now)));
        wakeAt(owners.reviewAt());
        wakeAt(plan.reviewAt());
        app.ifPresent(known -> recordHealth(known, now));
        app.ifPresentOrElse(
                known -> reviewAt = pacer.planned(known, state.instanceCount(id), reviewAt, now),
                () -> pacer.remove(id));
        reviews.set(id, Optional.of(reviewAt).filter(Instant.MAX::isAfter));
    }

    private ChildInstance.Reason reason(Optional<App> app, Instance instance, Instant now) {
        if (agents.leaving(instance.agentId(), now)) {
            return ChildInstance.Reason.DRAIN;
        } else if (moves.leaving(instance)) {
            return ChildInstance.Reason.MOVE;
        }
        return app.filter(known ->
                                known.matches(instance) && !instance.details().stale())
                        .isPresent()
                ? ChildInstance.Reason.SCALE
                : ChildInstance.Reason.UPDATE;
    }

    private void recordHealth(App app, Instant now) {
        wakeAt(history.reviewBrief(app.id(), now));
        var due = history.healthyAt(app);
        if (due.isAfter(now) || healthRecords == HEALTH_RECORDS_MAX) {
            wakeAt(due);
        } else {
            healthRecords++;
            history.markHealthy(app);
        }
    }

    private AppPlanner planner(App app, Instant now) {
        if (app.definition().everyAgent()) {
            return demands.everyAgent().planner(app, recoveredAt.orElse(now), now);
        }
        return new AppPlanner(
                new FinishedInstances(state).remaining(app),
                state.instances(app.id()),
                instance -> inactive(app, instance, now),
                instance -> !app.definition().resident()
                        && instance.namedVolumes().isEmpty()
                        && !instance.unreachable()
                        && (agents.leaving(instance.agentId(), now) || moves.leaving(instance)),
                state.quarantinedInstances(app.id())
                        + (int) state.instances(app.id()).stream()
                                .filter(one -> one.stopping()
                                        && heldUntil(app, one, now).isPresent())
                                .count(),
                recoveredAt.orElse(now),
                now);
    }

    private DisruptionBudget budget(App app) {
        return new DisruptionBudget(app.definition(), demands.everyAgent().desired(app));
    }

    private void killUnhealthy(Turn turn, App app) {
        var instances = state.instances(app.id());
        if (instances.stream().noneMatch(one -> one.details().failed())) {
            return;
        }
        for (var instance : budget(app).unhealthy(instances)) {
            if (stopAt(turn, instance, turn.now())) {
                var cause = Diagnosis.healthFailure(instance).orElse("");
                state.put(app.id(), state.history(app.id()).with(Exit.unhealthy(instance, cause, turn.now())));
            }
        }
    }

    /** Returns why instances keep running although they are unhealthy, or on a draining agent. */
    Optional<String> spared(App app) {
        var running = state.instances(app.id()).stream()
                .filter(one -> one.running() && !one.stopping())
                .toList();
        if (running.stream().anyMatch(one -> one.details().failed())) {
            return Optional.of(
                    "Too few instances would remain, so the next unhealthy one is killed once a replacement is healthy, or at least 5 minutes late.");
        }
        return running.stream().anyMatch(agents::draining)
                ? Optional.of(
                                "Instances on a draining agent keep running until %d others work, or until the drain's deadline."
                                        .formatted(budget(app).kept()))
                        .filter(text -> budget(app).kept() > 0)
                : Optional.empty();
    }

    /** Stops the instances on draining agents that cannot move, or whose time is up. */
    private void evacuate(Turn turn, AppId id) {
        var instances = state.instances(id);
        var draining = instances.stream()
                .filter(one -> agents.draining(one) && !one.stopping() && !one.unreachable())
                .toList();
        if (draining.isEmpty()) {
            return;
        }
        var unplacedSince = state.app(id)
                .filter(app -> instances.stream().allMatch(one -> one.works() || one.unreachable()))
                .flatMap(app -> unplacedSince(app, turn.now()));
        var due = new ArrayList<Instance>();
        for (var instance : draining) {
            var at = instance.details().bindingId().isPresent() ? turn.now() : agents.stopAt(instance, unplacedSince);
            if (at.isAfter(turn.now())) {
                wakeAt(at);
            } else {
                due.add(instance);
            }
        }
        var allowed = Set.copyOf(
                state.app(id).map(app -> budget(app).drainable(due, instances)).orElse(due));
        due.forEach(instance -> stopAt(
                turn,
                instance,
                allowed.contains(instance) && owners.mayStop(instance, ChildInstance.Reason.DRAIN, turn.now())
                        ? turn.now()
                        : agents.stopAt(instance, Optional.empty())));
    }

    /** Stops an instance if that is due and the batch has room, or else plans its app again then. Returns whether it did. */
    private boolean stopAt(Turn turn, Instance instance, Instant at) {
        return stopAt(turn, instance, at, false);
    }

    private boolean stopAt(Turn turn, Instance instance, Instant at, boolean surplus) {
        if (at.isAfter(turn.now()) || shutdowns.exhausted()) {
            wakeAt(at.isAfter(turn.now()) ? at : turn.now());
            return false;
        }
        shutdowns.stop(turn, instance, surplus);
        return true;
    }

    private void wait(Turn turn, AppId id, int count, Instant notBefore) {
        queue.set(id, count, notBefore, false, turn.now());
        if (count == 0) {
            ledgers.close(id);
            turns.remove(id);
        } else {
            ledgers.open(id, turn.now());
        }
    }

    /** Forgets what was unreachable for too long, ends what stages for too long, and notes when either will be. */
    private void expire(Turn turn, Optional<App> app, Instance instance) {
        if (stopAt(turn, instance, shutdowns.killAt(instance, turn.now())) || !reconciliation.settled(instance)) {
            return;
        }
        if (instance.unreachable()
                && instance.index().isPresent()
                && app.stream().allMatch(known -> instance.usesVolumeOf(known.definition()))) {
            return; // Even if it is being killed, its successor must not start beside it when the agent returns.
        }
        var held = app.flatMap(known -> heldUntil(known, instance, turn.now()));
        if (held.isPresent()) {
            wakeAt(held.get());
        } else if (instance.unreachable()) {
            var since = instance.unreachableSince().orElse(turn.now());
            if (instance.stopping() || app.isEmpty()) {
                forget(turn, instance);
            } else if (app.get().definition().replacesUnreachableAtOnce()) {
                expireByDefault(turn, app.get(), instance, since);
            } else if (strategy(app.get()) instanceof UnreachableStrategy.After after) {
                var expunge = since.plusSeconds(after.expungeSeconds());
                if (turn.now().isBefore(expunge)) {
                    var inactive = since.plusSeconds(after.inactiveSeconds());
                    wakeAt(turn.now().isBefore(inactive) ? inactive : expunge);
                } else {
                    forget(turn, instance);
                }
            }
        } else if (instance.condition() == Instance.Condition.STAGING && !instance.stopping()) {
            stopAt(
                    turn,
                    instance,
                    reconciliation.startDeadline(instance.stagedAt().plus(STAGING_MAX)));
        }
    }

    /** Keeps an unreachable instance until the others suffice, so that it can stay if it returns before its replacement runs. */
    private void expireByDefault(Turn turn, App app, Instance instance, Instant since) {
        var limit = since.plus(LostAgents.WAIT_MAX);
        var others = state.instances(app.id()).stream()
                .filter(other -> !other.unreachable() && !other.stopping())
                .toList();
        // A replacement was placed without regard to this instance, so the two could violate a constraint together.
        boolean displaced = app.definition().spec().dependsOnPeers()
                && others.stream().anyMatch(other -> !other.stagedAt().isBefore(since));
        boolean needed = !displaced
                && (lost.pauses(instance, turn.now())
                        || (instance.workedUntilUnreachable()
                                && turn.now().isBefore(limit)
                                && others.stream().filter(Instance::running).count()
                                        < app.definition().instances()));
        if (needed) {
            wakeAt(lost.pausedUntil().filter(turn.now()::isBefore).orElse(limit));
        } else {
            forget(turn, instance);
        }
    }

    /** The intent to kill is the master's from now on; should the task come back without it, no record wants it. */
    private void forget(Turn turn, Instance instance) {
        if (stopAt(turn, instance, turn.now())) {
            state.remove(instance);
        }
    }

    private boolean inactive(App app, Instance instance, Instant now) {
        return instance.unreachable()
                && reconciliation.settled(instance)
                && heldUntil(app, instance, now).isEmpty()
                && !(app.definition().replacesUnreachableAtOnce() && lost.pauses(instance, now))
                && strategy(app) instanceof UnreachableStrategy.After after
                && !now.isBefore(instance.unreachableSince().orElse(now).plusSeconds(after.inactiveSeconds()));
    }

    private static UnreachableStrategy strategy(App app) {
        var given = app.definition().lifecycle().unreachable();
        // The default would only restart the instance when its agent returns, because it has no replacement elsewhere.
        return app.definition().everyAgent() && given.equals(new UnreachableStrategy.After(0, 0))
                ? new UnreachableStrategy.Disabled()
                : given;
    }

    private Optional<LaunchDelay> delay(AppId id, Instant now) {
        return delay(state.app(id).orElseThrow(), now);
    }

    Optional<LaunchDelay> delay(App app, Instant now) {
        return state.history(app.id())
                .delay()
                .filter(delay -> delay.configVersion().equals(app.configVersion())
                        && !delay.forgotten(app.definition().backoff(), now));
    }

    private void wakeAt(Instant at) {
        if (at.isBefore(reviewAt)) {
            reviewAt = at;
        }
    }

    private void setTimer(Turn turn) {
        timer.wakeAtEarliest(
                turn,
                List.of(
                        reviews.first(),
                        rebalancer.wakeAt(turn.now()),
                        deployments.nextDeadline(),
                        queue.nextReady(),
                        demand.nextRevival(),
                        state.volumes().adoptions().wakeAt().filter(any -> reconciliation.subscribed()),
                        Optional.of(state.volumes().detached().wakeAt()),
                        Optional.of(state.changes().expiresAt()),
                        agents.nextChange(turn.now()),
                        Optional.of(reconciliation.wakeAt(turn.now()))));
    }
}
