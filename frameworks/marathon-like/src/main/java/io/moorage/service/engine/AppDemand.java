package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.service.engine.launch.PortAssignment;
import io.moorage.service.engine.launch.RegionDecider;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.demand.ShapeBuilder;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.offer.VolumeLocations;
import io.moorage.workload.task.TaskEnd;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Reports the waiting instances of each app to the master, with the terminated ones whose places they take. */
final class AppDemand {
    private final ServiceState state;
    private final RegionDecider region;
    private final EveryAgentApps everyAgent;
    private final DemandReporter reporter = new DemandReporter();

    /** The instances whose resources the master may be holding, oldest first. */
    private final Map<AppId, List<Vacancy>> vacancies = new HashMap<>();

    /** The apps with a new vacancy in this turn. */
    private final Set<AppId> unreported = new HashSet<>();

    private final Map<AppId, Demand> onNewAgents = new LinkedHashMap<>();
    private boolean onNewAgentsChanged;

    private record Vacancy(Instance instance, Instant until) {}

    AppDemand(ServiceState state, RegionDecider region) {
        this.state = state;
        this.region = region;
        everyAgent = new EveryAgentApps(state, region);
    }

    EveryAgentApps everyAgent() {
        return everyAgent;
    }

    RegionDecider region() {
        return region;
    }

    void on(Turn turn, SchedulerEvent event) {
        reporter.on(turn, event);
        if (event instanceof SchedulerEvent.Subscribed) {
            onNewAgentsChanged = !onNewAgents.isEmpty();
        }
    }

    /** Notes a place to keep. An instance with volumes has a reservation, a disrupted one had to leave its place, and a lost one's agent is gone. */
    void terminated(Turn turn, Instance instance, TaskStatus status) {
        boolean wanted = state.app(instance.appId())
                .filter(app ->
                        app.definition().instances() > 0 && !app.definition().resident())
                .isPresent();
        var end = TaskEnd.of(status);
        if (wanted
                && !end.disrupted()
                && end.result() != TaskEnd.Result.UNKNOWN
                && end.cause() != TaskEnd.Cause.STALE_OFFER) {
            var places = vacancies.computeIfAbsent(instance.appId(), id -> new ArrayList<>());
            if (places.size() < Demand.REPLACES_MAX) {
                places.add(new Vacancy(instance, turn.now().plus(ServiceEngine.HOLD)));
                unreported.add(instance.appId());
            }
        }
    }

    void launched(Turn turn, Instance instance) {
        reporter.started(turn, instance.appId().value());
        var places = vacancies.get(instance.appId());
        if (places != null) {
            places.stream()
                    .filter(place -> place.instance().agentId().equals(instance.agentId()))
                    .findFirst()
                    .ifPresent(places::remove);
        }
    }

    /**
     * Reports the result of planning an app, which releases the places that it does not need.
     *
     * @param notBefore the end of the launch delay, if there is one; one instance is launched per delay
     */
    void planned(Turn turn, AppId id, int count, Optional<Instant> notBefore) {
        vacancies.computeIfPresent(id, (same, places) -> {
            places.removeIf(place -> !place.until().isAfter(turn.now()));
            places.subList(0, Math.max(0, places.size() - count)).clear();
            return places.isEmpty() ? null : places;
        });
        planNewAgents(id);
        if (count == 0) {
            reporter.remove(id.value());
        } else {
            report(turn, id, notBefore.isPresent() ? 1 : count, notBefore);
        }
    }

    /** Notes what an app with {@code everyAgent} will need of agents that join. */
    private void planNewAgents(AppId id) {
        var demand = state.launchVersion(id)
                .map(App::definition)
                .filter(AppDefinition::everyAgent)
                .flatMap(app -> builder(app).build(1))
                .filter(shape -> shape.agents().only().isEmpty())
                .map(shape -> Demand.of(id.value(), state.role(id), shape, Instant.EPOCH))
                .orElse(null);
        onNewAgentsChanged |=
                !Objects.equals(demand, demand == null ? onNewAgents.remove(id) : onNewAgents.put(id, demand));
    }

    /** Keeps the places of an app that is planned only after the status update has been acknowledged. Returns whether it has any. */
    boolean keepPlaces(Turn turn, AppId id, int waiting) {
        var places = vacancies.getOrDefault(id, List.of());
        boolean keeps = !places.isEmpty() && !surplus(places.getLast().instance());
        if (keeps && unreported.contains(id)) {
            report(turn, id, Math.max(1, waiting), Optional.empty());
        }
        return keeps;
    }

    private boolean surplus(Instance instance) {
        return instance.stopping()
                && state.app(instance.appId())
                        .filter(app -> app.matches(instance)
                                && !app.definition().everyAgent()
                                && state.tracker().count(app.id())
                                        >= app.definition().instances())
                        .isPresent();
    }

    void settle(Turn turn) {
        unreported.clear();
        reporter.settle(turn);
        if (onNewAgentsChanged) {
            onNewAgentsChanged = false;
            turn.call(new SchedulerCall.ReportEveryAgent(onNewAgents.values().stream()
                    .limit(SchedulerCall.ReportEveryAgent.WORKLOADS_MAX)
                    .toList()));
        }
    }

    private void report(Turn turn, AppId id, int count, Optional<Instant> notBefore) {
        reporter.set(
                turn,
                id.value(),
                since -> state.launchVersion(id)
                        .flatMap(app -> shape(app, count))
                        .map(shape -> Demand.of(
                                        id.value(),
                                        state.role(id),
                                        shape,
                                        notBefore.filter(since::isBefore).orElse(since))
                                .replacing(replaced(id))));
    }

    private List<TaskId> replaced(AppId id) {
        return vacancies.getOrDefault(id, List.of()).stream()
                .flatMap(place -> place.instance().taskIds().stream())
                .limit(Demand.REPLACES_MAX)
                .toList();
    }

    private Optional<Shape> shape(App app, int count) {
        var definition = app.definition();
        if (definition.resident()) {
            return residentShape(definition, count);
        }
        if (definition.spec().mounts().stream().anyMatch(NamedMount::perInstance)) {
            return ownVolumesShape(definition);
        }
        if (definition.everyAgent()) {
            var vacant =
                    everyAgent.vacant(definition).stream().map(ClusterAgent::id).toList();
            return builder(definition).provenOn(vacant).only(vacant, 1).build(Math.min(count, vacant.size()));
        }
        var builder = builder(definition).provenOn(provenAgents(app));
        if (definition.spec().dependsOnPeers()) {
            builder.peers(
                    definition.instances(),
                    state.instances(app.id()).stream()
                            .filter(app::matches)
                            .map(peer -> new ShapeBuilder.Peer(
                                    peer.agentId(), peer.place().location())));
        }
        return builder.build(count);
    }

    private List<AgentId> provenAgents(App app) {
        return vacancies.getOrDefault(app.id(), List.of()).stream()
                .map(Vacancy::instance)
                .filter(app::matches)
                .map(Instance::agentId)
                .toList();
    }

    /** A demand has one shape, so instances that return to their volumes and lack resources are reported one by one. */
    private Optional<Shape> residentShape(AppDefinition app, int count) {
        var volumes = new ResidentVolumes(state, app);
        int unbound = Math.min(count, volumes.missing());
        if (unbound > 0) {
            return builder(app)
                    .peers(app.instances(), volumes.peers())
                    .volumes(volumes.newVolumes(), state.volumes())
                    .build(unbound);
        }
        return volumes.awaited().stream()
                .flatMap(request -> builder(app).volumes(request, state.volumes()).build(1).stream())
                .filter(shape -> !shape.resources().scalars().isEmpty())
                .findFirst();
    }

    /** Instances with volumes of their own are reported one by one too. */
    private Optional<Shape> ownVolumesShape(AppDefinition app) {
        var volumes = new VolumeLocations(state.namedVolumes());
        return new FreeIndexes(state, app)
                .specs()
                .flatMap(spec -> {
                    var builder = builder(app.withSpec(spec));
                    if (volumes.holder(app.roles().role(), spec.mounts()).isEmpty()) {
                        builder.peers(
                                app.instances(),
                                state.instances(app.id()).stream()
                                        .map(peer -> new ShapeBuilder.Peer(
                                                peer.agentId(), peer.place().location())));
                    }
                    return builder.build(1).stream();
                })
                .findFirst();
    }

    /** The sizes of a pod's specification include its executor. */
    private ShapeBuilder builder(AppDefinition app) {
        var builder = new ShapeBuilder(app.spec(), reporter.agents())
                .plus(Resources.NONE.with(Resources.PORTS, PortAssignment.fixed(app.networking())));
        return RegionDecider.allowsRemote(app.spec()) ? builder : builder.inRegion(region.localRegion());
    }

    Instant waitingSince(Turn turn, AppId id) {
        return reporter.waitingSince(turn, id.value());
    }
}
