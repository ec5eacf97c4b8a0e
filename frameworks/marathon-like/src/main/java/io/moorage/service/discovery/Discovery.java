package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.autoscale.Load;
import io.moorage.service.autoscale.RequestScaler;
import io.moorage.service.engine.ScaledDownInstances;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves the catalog of all kinds at {@code /v2/discovery}, and delays the kill of instances that a proxy or an agent still uses. */
public final class Discovery {
    /** The prefix of the stored keys. */
    public static final String KEY = Proxies.KEY;

    /** The prefix of the stored workloads of other kinds. */
    public static final String ROUTES_KEY = PublishedWorkloads.KEY;

    public static final String TIMER = HeldPolls.TIMER;

    /** A page ends after the app with which it reaches this many apps and instances. */
    private static final int PAGE_ENTRIES = 1_000;

    private static final int DESCRIPTION_BYTES_MAX = 65_536;

    private static final Pattern CURSOR = Pattern.compile("(.+)\\.(\\d{1,18})");

    private final ServiceEngine engine;
    private final RequestScaler scaler;
    private final HeldPolls heldPolls = new HeldPolls();
    private final Revisions revisions;
    private final Proxies proxies;
    private final PublishedWorkloads published;
    private final TrafficReports trafficReports;
    private final ForwardedConnections connections = new ForwardedConnections();
    private final Withdrawals withdrawals;
    private final Set<AppId> held = new TreeSet<>();
    /** Distinguishes this scheduler's revisions from those of earlier ones. */
    private String epoch = "";

    public Discovery(
            ServiceEngine engine,
            RequestScaler scaler,
            Map<String, Blob> stored,
            Map<String, Blob> storedRoutes,
            boolean masterAwaitsWithdrawals) {
        this.engine = engine;
        revisions = new Revisions(engine.state().apps(), engine.state().routes());
        proxies = new Proxies(stored);
        engine.state().listen(revisions);
        published = new PublishedWorkloads(engine.state(), revisions, proxies, storedRoutes);
        this.scaler = scaler;
        trafficReports = new TrafficReports(engine, scaler, published);
        engine.state().listen(trafficReports);
        scaler.connect(revisions::changed, proxies::allReportLoad);
        withdrawals = new Withdrawals(engine, connections, masterAwaitsWithdrawals);
        engine.holdKills(
                (instance, now) -> (instance.running() && withdrawals.pending(instance, now)) || inUse(instance));
    }

    /** Handles a request whose segments start below {@code /v2/discovery}. */
    public Response handle(Turn turn, Call call) {
        if (call.resource().equals("proxies") && call.rest().size() == 1) {
            return registration(turn, call, call.rest().getFirst());
        }
        if (call.resource().equals("proxies")
                && call.rest().size() == 2
                && call.rest().getLast().equals("load")) {
            return load(turn, call, call.rest().getFirst());
        }
        if (!call.method().equals("GET")) {
            return Answer.message(405, "Use GET for this path.");
        }
        if (call.segments().isEmpty()) {
            return poll(turn, call);
        }
        if (call.segments().equals(List.of("traffic"))) {
            return new TrafficQuery(engine, published, proxies).answer(turn, call);
        }
        if (call.segments().equals(List.of("prometheus"))) {
            return Answer.json(
                    200,
                    PrometheusTargets.write(engine.state(), engine.view(turn).apps(), call));
        }
        var view = engine.view(turn);
        if (call.segments().equals(List.of("certificates"))) {
            return Answer.json(
                    200,
                    CatalogJson.writeCertificates(view.apps(), otherKinds(turn).toList(), turn.caller()));
        }
        if (call.segments().equals(List.of("automatic-hosts"))) {
            var apps = view.apps().stream().map(app -> CatalogEntry.of(engine.state(), app));
            return Answer.json(
                    200,
                    AutomaticHosts.write(Stream.concat(apps, otherKinds(turn)).toList(), turn.caller()));
        }
        return AppId.parse(String.join("/", call.rest()))
                .flatMap(id -> switch (call.resource()) {
                    case "apps" -> view.app(id).map(app -> describe(turn, app, CatalogReader.of(call)));
                    case "similar" -> Optional.of(similar(turn, id));
                    default -> Optional.<ObjectNode>empty();
                })
                .map(json -> Answer.json(200, json))
                .orElseGet(() -> Answer.message(404, "No such app or endpoint: " + call.path()));
    }

    private Stream<CatalogEntry> otherKinds(Turn turn) {
        return published.visibleTo(turn.caller()).map(PublishedWorkload::entry);
    }

    /** Returns whether a route of another kind, such as an operator, leads to an address of an app in this role. */
    public boolean isRouted(Role role, ServiceAddresses.Address address) {
        return published.isRouted(role, address);
    }

    /** Returns the addresses and routes of one app or pod. */
    public ObjectNode describe(Turn turn, App app) {
        return describe(turn, app, CatalogReader.PROXY);
    }

    private ObjectNode describe(Turn turn, App app, CatalogReader reader) {
        var frontends = proxies.frontends(app.definition().roles().role());
        return DnsVisibility.mark(
                CatalogJson.writeAlone(engine.state(), app, turn.caller(), frontends, reader),
                app,
                turn.caller().policy());
    }

    /** Returns the caller's apps and pods whose DNS names may equal one of this ID's. */
    public ObjectNode similar(Turn turn, AppId id) {
        return CatalogJson.writeSimilar(id, engine.view(turn).apps());
    }

    /** Takes a request for {@code /v2/discovery?await=CURSOR}, whose response tells a proxy to poll. */
    public boolean hold(Turn turn, SchedulerEvent.Requested requested) {
        var request = requested.request();
        var awaited = request.method().equals("GET") && request.path().equals("/v2/discovery")
                ? Call.of(request).parameter("await")
                : Optional.<String>empty();
        awaited.map(CURSOR::matcher)
                .ifPresent(cursor -> heldPolls.add(
                        requested.requestId(),
                        cursor.matches() && cursor.group(1).startsWith(epoch)
                                ? Long.parseLong(cursor.group(2))
                                : Revisions.NONE,
                        turn.now()));
        return awaited.isPresent();
    }

    public void timerFired() {
        heldPolls.timerFired();
    }

    public void settle(Turn turn) {
        proxies.settle(turn);
        engine.state().traffic().expire(turn.now());
    }

    /** Decides the routes of other kinds, once the apps have settled. Returns the apps for which {@link #isRouted} may have changed. */
    public List<AppId> settleRoutes(Turn turn) {
        published.settle(turn);
        return published.takeRoutedApps();
    }

    /** Follows the routes of other kinds, the agents' recovery, and their connections to the names of services. */
    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Recovered) {
            withdrawals.recovered();
        } else if (event instanceof SchedulerEvent.RoutesPublished routes) {
            published.on(routes);
        } else if (event instanceof SchedulerEvent.ConnectionsCounted(var agentId, var services)) {
            for (var count : services) {
                AppId.parse(count.service()).flatMap(engine.state()::app).ifPresent(app -> {
                    var load = new Load(count.open(), count.waiting(), count.peak());
                    scaler.report(turn, "agent:" + agentId.value(), app.id(), load);
                    connections.counted(app.id(), agentId, count, turn.now());
                });
            }
        }
    }

    public void on(IoEvent event) {
        withdrawals.on(event);
    }

    /** Call it after the turn's addresses are published. */
    public void flush(Turn turn) {
        withdrawals.flush(turn);
        heldPolls.flush(turn, revisions.latest());
    }

    private boolean inUse(Instance instance) {
        boolean used = instance.running()
                && proxies.mayUse(
                        InstanceAddress.key(instance),
                        engine.state().lastRole(instance.appId()),
                        revisions.withdrawal(instance),
                        new ScaledDownInstances(engine.state()).includes(instance));
        if (used) {
            held.add(instance.appId());
        }
        return used;
    }

    private Response load(Turn turn, Call call, String proxy) {
        if (!call.method().equals("PUT")) {
            return Answer.message(405, "Use PUT for this path.");
        }
        if (!proxies.belongsTo(proxy, turn.caller())) {
            return Answer.message(404, "Proxy '%.64s' is not registered.".formatted(proxy));
        }
        if (!(call.body() instanceof Parsed.Document(var json))
                || !json.path("services").isArray()) {
            return Answer.message(400, "The body must be a JSON object with the list 'services'.");
        }
        var view = engine.view(turn);
        for (var service : json.path("services")) {
            AppId.parse(service.path("id").asText())
                    .flatMap(view::app)
                    .ifPresent(app -> scaler.reportRequests(turn, KEY + proxy, app.id(), service));
            published.reportRequests(turn, service);
        }
        json.path("traffic").forEach(report -> trafficReports.add(turn, proxy, report));
        return Answer.empty(204);
    }

    private Response registration(Turn turn, Call call, String id) {
        if (!id.matches("[\\w-]{1,64}")) {
            return Answer.message(400, "A proxy ID must have 1 to 64 letters, digits, dashes or underscores.");
        }
        if (proxies.contains(id) && !proxies.belongsTo(id, turn.caller())) {
            return Answer.message(
                    403, "Cannot change proxy '%s': it belongs to another role. Choose another ID.".formatted(id));
        }
        return switch (call.method()) {
            case "PUT" -> register(turn, call, id);
            case "DELETE" -> {
                proxies.remove(id);
                replanHeld();
                yield Answer.empty(204);
            }
            default -> Answer.message(405, "Use PUT or DELETE for this path.");
        };
    }

    private Response register(Turn turn, Call call, String id) {
        if (call.request().body().length() > DESCRIPTION_BYTES_MAX) {
            return Answer.message(
                    413, "The description of a proxy must have at most %d bytes.".formatted(DESCRIPTION_BYTES_MAX));
        }
        if (!proxies.register(id, turn.caller())) {
            return Answer.message(
                    409,
                    "Too many proxies are registered (limit %d). Stop one first.".formatted(Proxies.PER_TENANT_MAX));
        }
        if (call.body() instanceof Parsed.Document(var json) && json.has("httpPort")) {
            proxies.describe(id, Proxies.Frontend.read(json));
        }
        return Answer.empty(204);
    }

    private Response poll(Turn turn, Call call) {
        if (epoch.isEmpty()) {
            epoch = turn.entropy().uuid();
        }
        // The catalog depends on the launch policy, so it starts again when the policy changes.
        var series = epoch + "-" + turn.caller().policy().hashCode();
        var cursor = CURSOR.matcher(call.parameter("cursor").orElse(""));
        long known =
                cursor.matches() && cursor.group(1).equals(series) ? Long.parseLong(cursor.group(2)) : Revisions.NONE;
        var proxy = call.parameter("proxy").orElse("");
        boolean registered = proxies.belongsTo(proxy, turn.caller());
        if (registered && proxies.report(proxy, known, keys(call, "busy"), keys(call, "lingering"), turn.now())) {
            replanHeld();
        }
        var view = engine.view(turn);
        var reader = CatalogReader.of(call);
        Function<Revisions.Key, Optional<ObjectNode>> writer = key -> key.app().isPresent()
                ? key.app().flatMap(view::app).map(app -> write(turn, app, reader))
                : published
                        .find(key.id(), turn.caller())
                        .map(held -> held.addQueue(CatalogJson.write(held.entry(), reader, turn.caller())));
        return Answer.json(
                200,
                page(turn, series, known, reader, writer)
                        .put("registered", registered)
                        .put("needsDescription", registered && !proxies.described(proxy)));
    }

    private static Set<String> keys(Call call, String name) {
        return Set.copyOf(List.of(call.parameter(name).orElse("").split(",", -1)));
    }

    private ObjectNode write(Turn turn, App app, CatalogReader reader) {
        var json = DnsVisibility.mark(
                CatalogJson.write(engine.state(), app, reader, turn.caller()),
                app,
                turn.caller().policy());
        return scaler.addTo(json, app, turn.now());
    }

    private ObjectNode page(
            Turn turn,
            String series,
            long known,
            CatalogReader reader,
            Function<Revisions.Key, Optional<ObjectNode>> writer) {
        var json = JsonText.object();
        var services = json.putArray("services");
        long reached = revisions.latest();
        int entries = 0;
        for (var change : revisions.after(known).entrySet()) {
            var service = writer.apply(change.getValue());
            service.ifPresent(services::add);
            boolean hasInstances = service.filter(
                            entry -> reader.tasks() || !entry.path("ports").isEmpty() || entry.has("udpPorts"))
                    .isPresent();
            entries += service.isPresent() ? 1 : 0;
            entries += hasInstances ? instanceCount(change.getValue(), turn.caller()) : 0;
            if (entries >= PAGE_ENTRIES) {
                reached = change.getKey();
                break;
            }
        }
        if (revisions.removedAfter(known)) {
            var ids = json.putArray("ids");
            engine.view(turn).apps().forEach(app -> ids.add(app.id().value()));
            published
                    .visibleTo(turn.caller())
                    .forEach(held ->
                            ids.add(PublishedWorkload.catalogId(held.workload().name())));
        }
        return json.put("cursor", series + "." + reached).put("more", reached < revisions.latest());
    }

    private int instanceCount(Revisions.Key key, Requester caller) {
        return key.app()
                .map(engine.state()::instanceCount)
                .or(() -> published.find(key.id(), caller).map(held ->
                        (int) held.addresses().count()))
                .orElse(0);
    }

    private void replanHeld() {
        held.forEach(engine::replan);
        held.clear();
    }
}
