package io.moorage.service.engine;

import io.moorage.api.TaskId;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.child.ChildInstance.Reason;
import io.moorage.workload.child.ChildInstance.Stop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The planned stops for which the owner of a service is asked. Each plan of the service asks again, so a stop that is no longer
 * wanted loses its permission. Nothing is stored: after a failover, the owner is asked again.
 */
public final class OwnerStops {
    /** The owner is asked this long before a drain's deadline, even if the instance has nowhere to go. */
    private static final Duration BEFORE_DEADLINE = Duration.ofMinutes(1);

    /** The master repeats its request every few seconds while the volume's move waits. */
    private static final Duration MOVE_REQUEST_LIFETIME = Duration.ofSeconds(15);

    private final ServiceState state;
    private final Evacuations agents;
    private final Map<AppId, Map<TaskId, Stop>> stops = new HashMap<>();
    private final Map<TaskId, MoveRequest> volumeMoves = new HashMap<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private Map<TaskId, Stop> previous = Map.of();
    private Instant reviewAt = Instant.MAX;

    private record MoveRequest(Instant deadline, Instant expiresAt) {}

    OwnerStops(ServiceState state, Evacuations agents) {
        this.state = state;
        this.agents = agents;
    }

    /** Returns the stop for which the instance's owner is being asked. */
    public Optional<Stop> of(Instance instance) {
        return Optional.ofNullable(
                        stops.getOrDefault(instance.appId(), Map.of()).get(instance.taskId()))
                .filter(stop -> !instance.stopping());
    }

    public void allow(AppId id, TaskId task) {
        Optional.ofNullable(stops.get(id))
                .ifPresent(own ->
                        own.computeIfPresent(task, (key, stop) -> new Stop(stop.reason(), stop.deadline(), true)));
        state.touch(id);
    }

    /** Returns the IDs of the apps that were planned since the last call. */
    public List<String> takeChanged() {
        var taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    /** Returns why the app's instances do not stop yet. */
    Optional<String> explain(App app) {
        return stops.getOrDefault(app.id(), Map.of()).values().stream()
                .filter(stop -> !stop.allowed())
                .findFirst()
                .flatMap(stop -> app.definition()
                        .owner()
                        .map(owner -> "Waiting for its owner %s to prepare the stop of an instance, at most until %s."
                                .formatted(owner.name(), Timestamps.print(stop.deadline()))));
    }

    void volumeMoves(SchedulerEvent.StopRequested request, Instant now) {
        volumeMoves.values().removeIf(old -> !old.expiresAt().isAfter(now));
        state.instance(request.taskId()).ifPresent(instance -> {
            volumeMoves.put(instance.taskId(), new MoveRequest(request.deadline(), now.plus(MOVE_REQUEST_LIFETIME)));
            state.touch(instance.appId());
        });
    }

    /** Starts a plan of an app. */
    void begin(AppId id) {
        changed.add(id.value());
        previous = Objects.requireNonNullElse(stops.remove(id), Map.of());
        reviewAt = Instant.MAX;
    }

    /** Returns whether a planned stop of the instance needs a permission that its owner has not given. */
    boolean awaitsOwner(Instance instance) {
        return ownedApp(instance).isPresent()
                && of(instance).filter(Stop::allowed).isEmpty();
    }

    /** Returns the app of an instance whose owner is asked. One that has failed needs no permission. */
    private Optional<App> ownedApp(Instance instance) {
        return state.app(instance.appId())
                .filter(found -> found.definition().owner().isPresent()
                        && !instance.stopping()
                        && instance.running()
                        && !instance.details().failed());
    }

    /** Asks the owner, if there is one, and returns whether the instance may stop now. */
    boolean mayStop(Instance instance, Reason reason, Instant now) {
        var app = ownedApp(instance);
        if (app.isEmpty()) {
            return true;
        }
        var before = Optional.ofNullable(previous.get(instance.taskId()));
        int timeout = app.get().rollout().progressDeadlineSeconds();
        var drain = agents.latestStop(instance);
        var deadline = drain.or(() -> volumeMove(instance, now).map(MoveRequest::deadline))
                .or(() -> before.map(Stop::deadline))
                .orElse(timeout > 0 ? now.plusSeconds(timeout) : now.plus(SchedulerEvent.StopRequested.WAIT_MAX));
        var stop = new Stop(
                drain.isPresent() ? Reason.DRAIN : reason,
                deadline,
                before.filter(Stop::allowed).isPresent());
        stops.computeIfAbsent(instance.appId(), key -> new LinkedHashMap<>()).put(instance.taskId(), stop);
        reviewAt(deadline, now);
        return stop.allowed() || !now.isBefore(deadline);
    }

    /** Asks about the instances that the master will stop, and returns those that may stop now for the move of a volume. */
    List<Instance> reviewMasterStops(App app, Instant now) {
        var moving = new ArrayList<Instance>();
        for (var instance : state.instances(app.id())) {
            var move = volumeMove(instance, now);
            var askAt = agents.latestStop(instance).map(at -> at.minus(BEFORE_DEADLINE));
            askAt.ifPresent(at -> reviewAt(at, now));
            move.ifPresent(request -> reviewAt(request.expiresAt(), now));
            boolean due = move.isPresent()
                    || agents.stopsWithAgent(instance)
                    || askAt.filter(at -> !at.isAfter(now)).isPresent();
            if (due && !instance.stopping() && mayStop(instance, Reason.MOVE, now) && move.isPresent()) {
                moving.add(instance);
            }
        }
        return moving;
    }

    /** Returns when the app that is being planned must be planned again. */
    Instant reviewAt() {
        return reviewAt;
    }

    private Optional<MoveRequest> volumeMove(Instance instance, Instant now) {
        return Optional.ofNullable(volumeMoves.get(instance.taskId()))
                .filter(request -> request.expiresAt().isAfter(now));
    }

    private void reviewAt(Instant at, Instant now) {
        if (at.isAfter(now) && at.isBefore(reviewAt)) {
            reviewAt = at;
        }
    }
}
