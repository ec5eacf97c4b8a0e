package io.moorage.service.engine;

import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.service.engine.rebalance.MovePlan;
import io.moorage.service.engine.rebalance.MovePlanner;
import io.moorage.service.engine.rebalance.OfferSurvey;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.StateKey;
import io.moorage.service.model.AppId;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Works through the requests to rebalance apps: surveys the free room, starts some {@link Moves}, and repeats until none is left. */
public final class Rebalancer {
    /** The moves of all apps at a time. */
    private static final int MOVES_MAX = 50;

    private static final Duration TICK = Duration.ofSeconds(1);
    /** How long a failure is reported, and keeps pools from moving the app again. */
    private static final Duration FAILURE_RETENTION = Duration.ofHours(1);

    private final ServiceState state;
    private final AppDemand demands;
    private final Moves moves;
    private final OfferSurvey survey = new OfferSurvey();
    /** The requests of users, by app ID. */
    private final StateTable<Requested> requested;
    /** The machines that pools want each app to leave. Pools repeat their requests, so these are not stored. */
    private final Map<AppId, Set<String>> vacating = new TreeMap<>();

    private final Map<AppId, Failure> failures = new HashMap<>();
    /** When each requested app last had a move. An older survey lacks the room that the move has freed. */
    private final Map<AppId, Instant> movedAt = new HashMap<>();

    private final Set<Role> revived = new HashSet<>();
    private Instant tickedAt = Instant.EPOCH;
    /** A survey is used only once, because the moves that it starts take its room. */
    private Instant plannedAt = Instant.MIN;

    private boolean recovered;

    /** A stored request. The apps of one request have the same time. */
    public record Requested(Instant at) {}

    /** The plans of some apps. It is truncated if planning all of them would take too long. */
    public record Preview(List<MovePlan> plans, boolean truncated) {}

    private record Failure(String message, Instant at) {}

    Rebalancer(ServiceState state, AppDemand demands) {
        this.state = state;
        this.demands = demands;
        requested = state.moveStore().table(StateKey.REBALANCE.of("request"), Requested.class);
        moves = new Moves(state, this::fail);
    }

    public void start(List<App> apps, Instant now) {
        for (var app : apps) {
            failures.remove(app.id());
            if (mayMove(app)) {
                requested.put(app.id().value(), new Requested(now));
            }
        }
    }

    /** Moves the instances of these apps from some rented machines to owned agents. */
    public void vacate(List<App> apps, Set<String> machines, Instant now) {
        vacating.clear();
        apps.stream()
                .filter(app -> state.instances(app.id()).stream()
                        .flatMap(one -> MovePlanner.machine(one).stream())
                        .anyMatch(machines::contains))
                .filter(app -> mayMove(app) && failure(app.id(), now).isEmpty())
                .forEach(app -> vacating.put(app.id(), machines));
    }

    /** Starts no further move of the app. */
    public void cancel(AppId id) {
        requested.remove(id.value());
        vacating.remove(id);
        movedAt.remove(id);
        moves.unplan(id);
    }

    public boolean active(AppId id) {
        return requested.get(id.value()).isPresent() || moves.busy(id);
    }

    public List<Moves.Moving> moving(AppId id) {
        return moves.moving(id);
    }

    public Optional<String> failure(AppId id, Instant now) {
        return Optional.ofNullable(failures.get(id))
                .filter(failure -> now.isBefore(failure.at.plus(FAILURE_RETENTION)))
                .map(Failure::message);
    }

    /** Returns what a rebalancing would do, or empty while the free room is being surveyed. */
    public Optional<Preview> preview(List<App> apps, Instant now) {
        var movable = apps.stream().filter(this::mayMove).toList();
        if (!surveyed(movable, now)) {
            return Optional.empty();
        }
        var planner = planner();
        var plans = new ArrayList<MovePlan>();
        for (var app : movable) {
            if (!planner.exhausted()) {
                plans.add(planner.plan(describe(app, Set.of()), Integer.MAX_VALUE));
            }
        }
        return Optional.of(new Preview(plans, planner.exhausted()));
    }

    Moves moves() {
        return moves;
    }

    void recovered() {
        recovered = true;
    }

    void offered(List<Offer> offers, Instant now) {
        survey.offered(offers, now);
    }

    /** Returns these roles together with those that need offers for a survey or a move. */
    Set<Role> withWanted(Set<Role> roles, Instant now) {
        var all = new HashSet<>(roles);
        all.addAll(survey.collecting(now));
        moves.launchable().forEach(waiting -> all.add(state.role(waiting.key())));
        return all;
    }

    /** Returns these roles together with those whose declined offers have become useful since the last call. */
    Set<Role> takeRevived(Set<Role> roles) {
        var all = new HashSet<>(roles);
        all.addAll(revived);
        revived.clear();
        return all;
    }

    Optional<Instant> wakeAt(Instant now) {
        boolean idle = requested.all().isEmpty()
                && vacating.isEmpty()
                && moves.count() == 0
                && survey.collecting(now).isEmpty();
        return idle ? Optional.empty() : Optional.of(tickedAt.plus(TICK));
    }

    void advance(Instant now) {
        if (Duration.between(tickedAt, now).abs().compareTo(TICK) < 0) {
            return;
        }
        if (now.isBefore(tickedAt)) { // The clock was set back.
            plannedAt = Instant.MIN;
            movedAt.clear();
        }
        tickedAt = now;
        moves.tick(now);
        failures.keySet()
                .removeIf(id -> state.app(id).isEmpty() || failure(id, now).isEmpty());
        var ids = new TreeSet<>(vacating.keySet());
        requested.all().keySet().forEach(id -> ids.add(new AppId(id)));
        movedAt.keySet().retainAll(ids);
        var waiting = new ArrayList<App>();
        for (var id : ids) {
            if (moves.busy(id)) {
                movedAt.put(id, now);
            } else {
                state.app(id).filter(this::mayMove).ifPresentOrElse(waiting::add, () -> cancel(id));
            }
        }
        if (!waiting.isEmpty()
                && moves.count() < MOVES_MAX
                && surveyed(waiting, now)
                && !survey.startedBefore(plannedAt)) {
            plannedAt = now;
            startMoves(waiting, now);
        }
    }

    private void startMoves(List<App> waiting, Instant now) {
        var planner = planner();
        var blocked = new ArrayList<AppId>();
        for (var app : waiting) {
            var id = app.id();
            int limit = Math.min(atOnce(app), MOVES_MAX - moves.count());
            if (limit == 0 || planner.exhausted()) {
                break;
            }
            if (!isOutdated(id)) {
                var machines =
                        requested.get(id.value()).isPresent() ? Set.<String>of() : vacating.getOrDefault(id, Set.of());
                var plan = planner.plan(describe(app, machines), limit);
                if (planner.exhausted()
                        && plan.moves().isEmpty()
                        && !id.equals(waiting.getFirst().id())) {
                    break; // The next round plans this app in full.
                }
                if (!plan.moves().isEmpty()) {
                    moves.plan(id, plan.moves(), now);
                    movedAt.put(id, now);
                    revived.add(state.role(id));
                } else if (plan.stays().isEmpty()) {
                    cancel(id);
                } else {
                    blocked.add(id);
                }
            }
        }
        // The other apps of the same request may yet make room.
        var unfinished = movedAt.keySet().stream()
                .filter(this::isOutdated)
                .flatMap(id -> requested.get(id.value()).stream())
                .collect(Collectors.toSet());
        blocked.stream()
                .filter(id ->
                        requested.get(id.value()).filter(unfinished::contains).isEmpty())
                .forEach(this::cancel);
    }

    private boolean isOutdated(AppId id) {
        return survey.startedBefore(movedAt.getOrDefault(id, Instant.MIN));
    }

    /** If constraints compare instances, a move must not rely on another one, which may fail. */
    private int atOnce(App app) {
        int count = state.instanceCount(app.id());
        var budget = new DisruptionBudget(app.definition(), count);
        return app.definition().spec().dependsOnPeers()
                ? 1
                : Math.clamp(budget.ceiling() - (long) count, 1, budget.step());
    }

    private boolean mayMove(App app) {
        var instances = state.instances(app.id());
        return !app.definition().everyAgent()
                && (instances.size() > 1
                        || instances.stream()
                                .anyMatch(one -> MovePlanner.machine(one).isPresent()));
    }

    private boolean surveyed(List<App> apps, Instant now) {
        return recovered
                && survey.request(
                        apps.stream().map(app -> state.role(app.id())).collect(Collectors.toSet()), now, revived::add);
    }

    private MovePlanner planner() {
        return new MovePlanner(survey, demands.region(), InstancePlacement.DECIDERS);
    }

    private MovePlanner.Service describe(App app, Set<String> machines) {
        var instances = state.instances(app.id()).stream()
                .filter(one -> !one.stopping() && !one.unreachable() && !moves.leaving(one))
                .toList();
        return new MovePlanner.Service(
                app.definition(),
                instances,
                demands.everyAgent().agents().active(app.definition()).toList(),
                MoveObstacles.of(state, app),
                machines);
    }

    private void fail(AppId id, String message) {
        cancel(id);
        failures.put(id, new Failure(message, tickedAt));
    }
}
