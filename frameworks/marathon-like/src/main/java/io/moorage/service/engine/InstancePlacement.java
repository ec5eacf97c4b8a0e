package io.moorage.service.engine;

import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSubmission;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.launch.Candidate;
import io.moorage.service.engine.launch.InstanceTask;
import io.moorage.service.engine.launch.PodTasks;
import io.moorage.service.engine.launch.PortAssignment;
import io.moorage.service.engine.launch.PortsDecider;
import io.moorage.service.engine.launch.RegionDecider;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.InstanceDetails;
import io.moorage.service.engine.stored.Serving;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.EntryPort;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.Launchable;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.Packing;
import io.moorage.workload.offer.Placement;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.TaskCandidate;
import io.moorage.workload.spec.TaskSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Launches instances on the offers of one event. */
final class InstancePlacement implements Placement<AppId, AppId, Candidate> {
    static final List<Decider<Candidate>> DECIDERS = Stream.<Decider<Candidate>>concat(
                    TaskCandidate.deciders("constraints", Candidate::task).stream(), Stream.of(new PortsDecider()))
            .toList();

    /** Status updates and requests wait while a round runs, so rounds are kept short. */
    private static final int ROUND_INSTANCES = 100;

    private final ServiceState state;
    private final AppDemand demands;
    private final Moves moves;
    private final Turn turn;

    private final RegionDecider region;
    private final ResidentPlacement residents;
    private final IndexedPlacement indexes;
    private final OfferRound<AppId, AppId, Candidate> round;
    private final Map<AppId, Candidate> candidates = new HashMap<>();
    private final Map<AppId, Integer> launches = new LinkedHashMap<>();
    private int launched;

    InstancePlacement(
            ServiceState state,
            OfferLedgers<AppId> ledgers,
            AppDemand demands,
            Moves moves,
            Turn turn,
            List<Offer> given) {
        this.moves = moves;
        this.demands = demands;
        region = demands.region();
        this.state = state;
        this.turn = turn;
        residents = new ResidentPlacement(state, turn);
        indexes = new IndexedPlacement(state);
        var deciders = Stream.<Decider<Candidate>>concat(
                        Stream.<Decider<Candidate>>of(moves::decide, region),
                        DECIDERS.stream()
                                .map(EveryAgentPlacement::ignoringMaintenance)
                                .map(indexes::wrap))
                .toList();
        round = new OfferRound<>(
                residents.matcher(EveryAgentPlacement.deciders(demands.everyAgent(), deciders)),
                ledgers,
                this,
                turn,
                given,
                state.defaults().packing());
    }

    void run(List<Launchable<AppId>> wanted) {
        wanted.forEach(waiting -> moves.unplan(waiting.key()));
        var held = round.offers().stream()
                .flatMap(offer -> offer.heldFor().stream())
                .collect(Collectors.toSet());
        var holders = new ArrayList<Launchable<AppId>>();
        var regular = new ArrayList<Launchable<AppId>>();
        var revocable = new ArrayList<Launchable<AppId>>();
        for (var waiting : wanted) {
            if (app(waiting.key()).definition().spec().claim().revocable()) {
                revocable.add(waiting);
            } else {
                (held.contains(demandId(waiting.key())) ? holders : regular).add(waiting);
            }
        }
        // A held offer is lost if the round is full before its app's turn.
        round.place(holders);
        LaunchTurns.groups(regular, roundSize()).forEach(round::place);
        round.place(revocable);
        round.place(moves.launchable());
        round.answer();
    }

    /** Returns how many instances of each app were launched. */
    Map<AppId, Integer> launches() {
        return launches;
    }

    /** Every offer has a cost in each round, so a large cluster has larger rounds. */
    private int roundSize() {
        return Math.clamp(round.offers().size(), ROUND_INSTANCES, OfferRound.LAUNCHES_MAX);
    }

    @Override
    public boolean hasRoom() {
        return launched < roundSize();
    }

    @Override
    public AppId kind(AppId id) {
        return id;
    }

    @Override
    public String demandId(AppId id) {
        return id.value();
    }

    @Override
    public Candidate work(AppId id) {
        return candidates.computeIfAbsent(id, absent -> candidate(app(id)));
    }

    /** As in Marathon, constraints compare only instances of the current configuration. */
    private Candidate candidate(App app) {
        var definition = app.definition();
        var task = new TaskCandidate(
                definition.spec(),
                definition.instances(),
                comparedOffers(definition.spec()),
                definition.resident()
                        ? residents.of(definition).locations()
                        : peers(app).map(Instance.Place::location));
        return new Candidate(definition, task, places(app, false).toList());
    }

    /** An outdated instance with an index counts too, because its successor stays on its agent. */
    private Stream<Instance.Place> peers(App app) {
        return app.definition().indexed()
                ? state.instances(app.id()).stream()
                        .filter(instance -> instance.index().isPresent())
                        .map(Instance::place)
                : places(app, true);
    }

    /** Excludes agents of remote regions, each of which would form an empty group that blocks GROUP_BY. */
    private List<AgentOffer> comparedOffers(TaskSpec spec) {
        return spec.dependsOnPeers()
                ? round.offers().stream()
                        .filter(offer -> region.allows(spec, offer))
                        .toList()
                : List.of();
    }

    private Stream<Instance.Place> places(App app, boolean current) {
        var replaced = moves.planned(app.id()).stream()
                .map(move -> move.instance().taskId())
                .toList();
        return state.instances(app.id()).stream()
                .filter(instance -> !replaced.contains(instance.taskId()))
                .filter(instance -> app.matches(instance) == current)
                // Such an instance is kept only until its replacement runs, so it must not be in the way.
                .filter(instance -> !instance.unreachable() || !app.definition().replacesUnreachableAtOnce())
                .map(Instance::place);
    }

    @Override
    public Optional<List<Packing.Replica>> replicas(AppId id) {
        return Optional.of(places(app(id), true)
                .map(place -> new Packing.Replica(place.agentId(), place.attributes()))
                .toList());
    }

    @Override
    public List<String> models(Candidate candidate) {
        return candidate.app().spec().modelIds();
    }

    @Override
    public Resources size(Candidate candidate) {
        return candidate.app().spec().sizes().toResources();
    }

    @Override
    public RoleClaim claim(Candidate candidate) {
        return candidate.app().spec().claim();
    }

    @Override
    public TaskInfo launch(AppId id, AgentOffer offer) {
        var app = app(id);
        var ports = choosePorts(app, offer);
        var instance = stage(app, offer, ports);
        var task = submitted(
                id, new ImageTasks(state, app, instance).complete(InstanceTask.build(app, instance, offer, ports)));
        return residents.attach(
                app.definition(), instance, offer, EveryAgentPlacement.drainedLast(app.definition(), task));
    }

    @Override
    public Optional<SchedulerCall.LaunchGroup> launchGroup(AppId id, AgentOffer offer) {
        return Optional.of(app(id)).filter(app -> app.definition().isPod()).map(pod -> {
            var ports = choosePorts(pod, offer);
            var instance = stage(pod, offer, ports);
            var built = new PodTasks(pod, instance, ports).build();
            var group = EveryAgentPlacement.drainedLast(
                    pod.definition(),
                    new SchedulerCall.LaunchGroup(
                            built.executor(),
                            built.tasks().stream()
                                    .map(new ImageTasks(state, pod, instance)::complete)
                                    .map(task -> submitted(id, task))
                                    .toList()));
            return residents.attach(pod.definition(), instance, offer, group);
        });
    }

    private TaskInfo submitted(AppId id, TaskInfo task) {
        return task.toBuilder()
                .submission(Optional.of(TaskSubmission.of(task).withAt(demands.waitingSince(turn, id))))
                .build();
    }

    private List<Integer> choosePorts(App app, AgentOffer offer) {
        return PortAssignment.choose(
                EntryPort.addTo(app.definition()),
                offer.free(app.definition().spec().claim()).ports(),
                turn.entropy());
    }

    private Instance stage(App app, AgentOffer offer, List<Integer> ports) {
        var id = app.id();
        var place = new Instance.Place(
                offer.agentId(),
                offer.host(),
                offer.ip(),
                PortAssignment.published(ports),
                indexes.place(app.definition(), offer));
        if (!residents.returns(app.definition(), offer)) {
            work(id).task().place(offer);
        }
        var taskId = InstanceTask.newId(app, turn.entropy());
        var instance = new Instance(
                taskId,
                id,
                app.version(),
                app.configVersion(),
                place.with(app.definition().cutOffStop()),
                checked(app.definition()),
                turn.now(),
                Optional.empty(),
                Instance.Condition.STAGING,
                Optional.empty(),
                Optional.empty(),
                InstanceDetails.staged(app.definition(), AppId.instanceOf(taskId.value()), turn.now()),
                Serving.of(app.definition()));
        state.put(instance);
        demands.launched(turn, instance);
        moves.launched(instance);
        launched++;
        launches.merge(id, 1, Integer::sum);
        var history = state.history(id);
        history.delay().ifPresent(delay -> state.put(id, history.with(Optional.of(delay.afterLaunch(turn.now())))));
        return instance;
    }

    private static boolean checked(AppDefinition app) {
        return app.tasks().stream().anyMatch(task -> !task.healthChecks().isEmpty());
    }

    private App app(AppId id) {
        return state.launchVersion(id).orElseThrow();
    }
}
