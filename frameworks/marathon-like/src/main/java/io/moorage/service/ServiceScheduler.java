package io.moorage.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.volume.VolumeUse;
import io.moorage.framework.BundledScheduler;
import io.moorage.service.autoscale.Autoscaler;
import io.moorage.service.autoscale.RequestScaler;
import io.moorage.service.discovery.AddressPublisher;
import io.moorage.service.discovery.Discovery;
import io.moorage.service.discovery.OwnedServices;
import io.moorage.service.engine.AddressPolicy;
import io.moorage.service.engine.BlockingAgents;
import io.moorage.service.engine.HistoryTrimmer;
import io.moorage.service.engine.ServiceAdoption;
import io.moorage.service.engine.ServiceDefaults;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.StateLoader;
import io.moorage.service.engine.rules.WriterRules;
import io.moorage.service.events.EventBus;
import io.moorage.service.http.Api;
import io.moorage.service.http.AppObservation;
import io.moorage.service.http.DefaultNetwork;
import io.moorage.service.http.PodKind;
import io.moorage.service.http.RebalanceRoutes;
import io.moorage.service.http.ReducingRequests;
import io.moorage.service.http.ServiceKind;
import io.moorage.service.model.AppId;
import io.moorage.service.traffic.TrafficMetrics;
import io.moorage.workload.OwnerAware;
import io.moorage.workload.Turn;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.kind.KindRoutes;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One life of the framework: each event becomes one turn of the engine and one batch. */
final class ServiceScheduler extends BundledScheduler implements OwnerAware {

    private final ServiceEngine engine;
    private final Api routes;
    private final ServiceKind services;
    private final Discovery discovery;
    private final AddressPublisher addresses;
    private final Autoscaler autoscaler;
    private final RequestScaler requestScaler;
    private final PodKind pods;
    private final EventBus events;
    private final Optional<String> leaderUrl;
    private final Optional<DefaultNetwork> defaultNetwork;

    ServiceScheduler(
            Start start, FrameworkInfo framework, Optional<DefaultNetwork> defaultNetwork, ServiceDefaults defaults) {
        super("service");
        this.defaultNetwork = defaultNetwork;
        var stored = new TreeMap<>(correctedState(start, StateLoader.TIMES));
        stored.remove(EventBus.STATE_KEY);
        var proxies = take(stored, Discovery.KEY);
        var otherRoutes = take(stored, Discovery.ROUTES_KEY);
        var decisions = take(stored, Autoscaler.KEY);
        var requests = take(stored, RequestScaler.KEY);
        engine = new ServiceEngine(
                StateLoader.load(stored),
                framework,
                Optional.ofNullable(start.config().get("master_region")));
        engine.state().use(defaults);
        leaderUrl = Optional.ofNullable(start.config().get("leader_url"));
        requestScaler = new RequestScaler(engine, requests);
        discovery = new Discovery(
                engine,
                requestScaler,
                proxies,
                otherRoutes,
                start.config().containsKey(IoCall.AwaitWithdrawal.CONFIG_KEY));
        addresses = new AddressPublisher(
                engine.state(), Optional.ofNullable(start.config().get("master_region")), discovery);
        autoscaler = new Autoscaler(engine, decisions);
        engine.state().listen(autoscaler);
        routes = new Api(engine, start.config());
        var history = new WorkloadHistory(
                start, (turn, id) -> engine.state().app(new AppId(id)).isPresent());
        addParticipant(history);
        var sources = new ServiceKind.Sources(
                (turn, app) -> discovery.describe(turn, app),
                discovery::similar,
                (turn, id) -> requestScaler.report(turn, id).or(() -> autoscaler.report(id)));
        services = new ServiceKind(engine, history, sources);
        pods = new PodKind(engine, history, sources);
        addParticipant(engine.state()
                .notifier()
                .start(start, (turn, id) -> new AppObservation(engine, turn.now()).of(id)));
        events = new EventBus(engine, start, this::requestMetrics);
        logUnreadable(
                engine.state().quarantine(),
                "Skipping stored record ''{0}'', which cannot be read: {1}. Repair the record or remove its service.");
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            addresses.subscribed();
        }
        if (events.take(turn, event)) {
            return;
        }
        if (event instanceof SchedulerEvent.TimerFired timer && timer.name().equals(Autoscaler.TIMER)) {
            autoscaler.timerFired(turn);
        } else if (event instanceof SchedulerEvent.TimerFired timer
                && timer.name().equals(AddressPublisher.TIMER)) {
            addresses.timerFired();
        } else if (event instanceof SchedulerEvent.TimerFired timer
                && timer.name().equals(RequestScaler.TIMER)) {
            requestScaler.timerFired();
            events.metricsChanged();
        } else if (event instanceof SchedulerEvent.TimerFired timer
                && timer.name().equals(Discovery.TIMER)) {
            discovery.timerFired();
        } else {
            discovery.on(turn, event);
            new BlockingAgents(engine.state()).on(turn, event);
            engine.on(turn, event);
        }
    }

    @Override
    protected boolean takeRequest(Turn turn, SchedulerEvent.Requested requested) {
        return events.take(turn, requested) || discovery.hold(turn, requested);
    }

    @Override
    protected void onIoEvent(Turn turn, IoEvent event) {
        events.take(turn, event);
        autoscaler.on(turn, event);
        discovery.on(event);
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        var response = RevocableWarning.addTo(route(turn, request), request);
        if (leaderUrl.isEmpty() || KindRoutes.kindOf(request).isPresent()) {
            return response;
        }
        var headers = new HashMap<>(response.headers());
        headers.put("X-Marathon-Leader", leaderUrl.get());
        return new Response(response.status(), headers, response.body());
    }

    @Override
    protected Response answerVolumes(Turn turn, Request request) {
        if (request.path().equals(VOLUMES_PATH + "adopt")
                && Call.of(request).body() instanceof Parsed.Document(var json)) {
            return new ServiceAdoption(engine.state(), turn).answer(json);
        }
        return engine.volumeRoutes().answer(turn, request);
    }

    private ServiceKind kind(Request request) {
        return KindRoutes.kindOf(request).equals(Optional.of(PodKind.NAME)) ? pods : services;
    }

    private Response route(Turn turn, Request request) {
        var path = request.path() + "/";
        if (path.startsWith("/v2/discovery/")) {
            return discovery.handle(turn, Call.of(request).from(2));
        }
        if (path.startsWith("/v2/autoscale/")) {
            var call = Call.of(request).from(2);
            return requestScaler.handle(turn, call).orElseGet(() -> autoscaler.handle(turn, call));
        }
        if (request.path().equals(RebalanceRoutes.VACATE_PATH)
                && request.method().equals("POST")) {
            return new RebalanceRoutes(engine).vacate(turn, Call.of(request));
        }
        var completed = defaultNetwork.map(network -> network.applyTo(request)).orElse(request);
        return KindRoutes.kindOf(request).isPresent()
                ? KindRoutes.answer(kind(request), turn, completed)
                : routes.handle(turn, completed);
    }

    @Override
    protected Optional<JsonNode> waiting(Turn turn, String id) {
        return AppId.parse(id.startsWith("/") ? id : "/" + id)
                .filter(app -> engine.state().app(app).isPresent())
                .or(() -> AppId.ofTask(id))
                .flatMap(engine.view(turn)::app)
                .map(app -> engine.waitingWork(app, turn.now()).toJson());
    }

    @Override
    public Stream<Map.Entry<String, TaskSpec>> storedSpecs() {
        return engine.state().apps().stream()
                .flatMap(app -> app.definition().tasks().stream()
                        .map(task -> Map.entry(app.id().value(), task.policySpec())));
    }

    @Override
    protected Map<String, String> violations(Turn turn) {
        var found = new TreeMap<>(super.violations(turn));
        engine.view(turn)
                .apps()
                .forEach(app -> AddressPolicy.violation(turn.caller(), app.definition())
                        .ifPresent(message -> found.putIfAbsent(app.id().value(), message)));
        return found;
    }

    @Override
    protected List<String> clockWarnings(Turn turn) {
        var latest = turn.now().plus(Duration.ofMinutes(1));
        return engine.view(turn).apps().stream()
                .filter(app -> app.version().isAfter(latest))
                .limit(1)
                .map(app ->
                        "'%s' has version %s, which is in the future. New versions follow it until the clock catches up; nothing waits for them."
                                .formatted(app.id(), app.version()))
                .toList();
    }

    @Override
    public Batch trimHistory(Instant now, long entropy, boolean urgent) {
        return runInTurn(now, entropy, turn -> new HistoryTrimmer(engine.state()).trim(urgent));
    }

    @Override
    public boolean acceptsWhenFull(Request request, Instant now) {
        var turn = new Turn(now, 0);
        return KindRoutes.kindOf(request).isPresent()
                ? KindRoutes.addsNothing(kind(request), turn, request)
                : new ReducingRequests(engine).includes(request);
    }

    @Override
    protected void settle(Turn turn) {
        discovery.settle(turn);
        autoscaler.settle(turn);
        requestScaler.settle(turn);
        engine.settle(turn);
        addresses.settle(turn);
        discovery.flush(turn);
        if (engine.state().traffic().takeChanged(turn.now())) {
            events.metricsChanged();
        }
        events.flush(turn);
    }

    private List<Metric> requestMetrics(Instant now) {
        return Stream.concat(
                        requestScaler.metrics(now).stream(),
                        new TrafficMetrics(engine.state().traffic()).collect().stream())
                .toList();
    }

    /** Removes and returns the records whose keys have a prefix. */
    private static Map<String, Blob> take(SortedMap<String, Blob> stored, String prefix) {
        var range = stored.subMap(prefix, prefix + Character.MAX_VALUE);
        var taken = Map.copyOf(range);
        range.clear();
        return taken;
    }

    @Override
    protected Optional<Collection<String>> workloadsWithVolumes() {
        return Optional.of(
                engine.state().apps().stream().map(app -> app.id().value()).toList());
    }

    @Override
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return AppId.parse(id)
                .flatMap(engine.state()::app)
                .map(app -> WriterRules.uses(app.definition()))
                .orElse(List.of());
    }

    @Override
    public List<ChildInstance> instancesOf(Turn turn, String id) {
        return AppId.parse("/" + id).map(new OwnedServices(engine)::instances).orElse(List.of());
    }

    @Override
    public void allowStop(Turn turn, String id, TaskId task) {
        AppId.parse("/" + id).ifPresent(app -> engine.ownerStops().allow(app, task));
    }

    @Override
    public Collection<String> takeChanged() {
        return engine.ownerStops().takeChanged();
    }

    @Override
    public String reportingKind(String kind, String id) {
        return AppId.parse("/" + id)
                .flatMap(engine.state()::app)
                .map(app -> app.definition().isPod() ? PodKind.NAME : "service")
                .orElse(kind);
    }
}
