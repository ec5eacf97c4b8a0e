package io.moorage.service.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.traffic.Sample;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Scales services on the requests that proxies and agents report. A report takes effect in its own turn. A timer lowers
 * counts, puts services to sleep and makes room. After a failover, idle times and windows start again.
 */
public final class RequestScaler implements EngineListener {
    public static final String TIMER = "requests";
    /** The prefix of the stored keys. */
    public static final String KEY = "requests:";

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration TICK_WHILE_WAITING = Duration.ofMillis(100);
    /** A change may store a definition twice, and the master limits the size of a batch. */
    private static final int CHANGES_PER_TURN_MAX = 2;
    /** The master takes 20,000 series of a plugin, and the figures of releases need 15,000. */
    private static final int SERIES_MAX = 4_900;

    private final ServiceEngine engine;
    private final DecisionLog decisions;
    private final StoredStats stats;
    private final RoomMaker room;
    private final Map<AppId, ScaledService> services = new TreeMap<>();
    /** The apps that a user or a rollback has changed, or that this scheduler has not seen yet. */
    private final Set<AppId> changed = new TreeSet<>();

    private final Set<AppId> due = new TreeSet<>();
    private final List<Instance> unstarted = new ArrayList<>();
    /** The services that were woken or needed instances at the last tick. */
    private final Set<AppId> launching = new TreeSet<>();

    private Consumer<AppId> republish = id -> {};
    private Predicate<Role> counted = role -> true;
    private Instant timerAt = Instant.MAX;
    private Instant lastRound = Instant.EPOCH;
    private boolean ticked;

    public RequestScaler(ServiceEngine engine, Map<String, Blob> stored) {
        this.engine = engine;
        decisions = new DecisionLog(KEY + "decisions:", select(stored, "decisions:"));
        stats = new StoredStats(KEY + "totals:", select(stored, "totals:"));
        room = new RoomMaker(engine);
        engine.state().apps().stream().filter(RequestScaler::followsRequests).forEach(app -> changed.add(app.id()));
        engine.state().listen(this);
    }

    private static Map<String, Blob> select(Map<String, Blob> stored, String kind) {
        return new TreeMap<>(stored).subMap(KEY + kind, KEY + kind + Character.MAX_VALUE);
    }

    private static boolean followsRequests(App app) {
        return app.definition().requestScale().isPresent();
    }

    /**
     * Connects the scaler to discovery.
     *
     * @param catalogChanged called when {@link #addTo} would write something else for an app
     * @param allCounted tells whether all proxies of a role report its requests
     */
    public void connect(Consumer<AppId> catalogChanged, Predicate<Role> allCounted) {
        republish = catalogChanged;
        counted = allCounted;
    }

    /** Replaces a source's load of a service. It expires unless it is repeated within a few seconds. */
    public void report(Turn turn, String source, AppId app, Load load) {
        service(turn, app).ifPresent(service -> {
            service.demand.report(source, load, turn.now());
            due.add(app);
        });
    }

    /** Takes a proxy's report of one service, which has a {@link Load}. */
    public void reportRequests(Turn turn, String source, AppId app, JsonNode report) {
        report(
                turn,
                source,
                app,
                new Load(
                        report.path("running").asInt(),
                        report.path("waiting").asInt(),
                        report.path("peak").asInt()));
    }

    /** Adds a proxy's counts to the stored totals of an app, if it follows requests. */
    public void count(Turn turn, AppId app, Sample sample) {
        service(turn, app).ifPresent(service -> {
            service.stats.add(sample, turn.now());
            stats.storeLater(app);
        });
    }

    /** Adds what proxies need for holding an app's requests to its entry in the catalog. */
    public ObjectNode addTo(ObjectNode entry, App app, Instant now) {
        var definition = app.definition();
        definition.requestScale().filter(any -> definition.instances() > 0).ifPresent(settings -> {
            var pause = Optional.ofNullable(services.get(app.id())).flatMap(service -> service.pausedUntil);
            var json = entry.putObject("scale")
                    .put("concurrency", settings.concurrency())
                    .put("queue", settings.queue())
                    .put("waitSeconds", settings.waitSeconds())
                    .put("sleeps", definition.canSleep())
                    .put(
                            "retryAfterSeconds",
                            pause.map(at -> secondsUntil(at, now)).orElse(0L));
            settings.ignoredPaths(definition).forEach(json.putArray("ignore")::add);
        });
        return entry;
    }

    static long secondsUntil(Instant end, Instant now) {
        return Math.max(1, Math.ceilDiv(Duration.between(now, end).toMillis(), 1000));
    }

    /** Handles {@code /v2/autoscale/ID} if that service follows requests, given the segments of the ID. */
    public Optional<Response> handle(Turn turn, Call call) {
        return AppId.parse("/" + String.join("/", call.segments()))
                .filter(id -> call.method().equals("GET"))
                .flatMap(engine.view(turn)::app)
                .flatMap(app -> report(turn, app.id()))
                .map(json -> Answer.json(200, json));
    }

    /** Returns the requests and the decisions of an app that follows requests. */
    public Optional<ObjectNode> report(Turn turn, AppId id) {
        return service(turn, id).map(service -> {
            var json = new RequestReport(service, turn.now()).json(counted.test(service.role()));
            json.putArray("decisions").addAll(decisions.of(service.id));
            return json;
        });
    }

    public List<Metric> metrics(Instant now) {
        return services.values().stream()
                .filter(service ->
                        !changed.contains(service.id) && service.role().value().length() <= Metric.TEXT_LENGTH_MAX)
                .flatMap(service -> new RequestReport(service, now).metrics().stream())
                .limit(SERIES_MAX)
                .toList();
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        if (!before.map(App::version).equals(after.map(App::version))
                && (before.filter(RequestScaler::followsRequests).isPresent()
                        || after.filter(RequestScaler::followsRequests).isPresent())) {
            changed.add(after.or(() -> before).orElseThrow().id());
        }
    }

    @Override
    public void instanceChanged(Optional<Instance> before, Optional<Instance> after) {
        var id = after.or(() -> before).orElseThrow().appId();
        if (!services.containsKey(id)) {
            return;
        }
        due.add(id);
        if (before.isEmpty()) {
            room.reset(id);
        } else if (after.isEmpty()) {
            room.exited(id);
            before.filter(instance -> instance.serving().workingSince().isEmpty())
                    .ifPresent(unstarted::add);
        }
    }

    public void timerFired() {
        timerAt = Instant.MAX;
        ticked = true;
    }

    /** Call it before the engine settles. */
    public void settle(Turn turn) {
        applyChanges(turn);
        var now = turn.now();
        if (ticked && Duration.between(lastRound, now).abs().compareTo(TICK) >= 0) {
            lastRound = now;
            due.addAll(services.keySet());
        }
        if (ticked) {
            due.addAll(launching);
        }
        if (!due.isEmpty() && engine.frameworkId().isPresent()) {
            evaluate(turn);
        }
        ticked = false;
        decisions.flush(turn);
        stats.flush(turn);
        var next = due.isEmpty() ? now.plus(launching.isEmpty() ? TICK : TICK_WHILE_WAITING) : now;
        if (!services.isEmpty()
                && engine.frameworkId().isPresent()
                && (next.isBefore(timerAt) || now.isBefore(lastRound))) {
            timerAt = next;
            lastRound = now.isBefore(lastRound) ? now : lastRound;
            turn.call(new SchedulerCall.SetTimer(TIMER, next));
        }
    }

    private Optional<ScaledService> service(Turn turn, AppId id) {
        applyChanges(turn);
        return Optional.ofNullable(services.get(id));
    }

    private void applyChanges(Turn turn) {
        for (var id : changed) {
            room.reset(id);
            var app = engine.state().app(id).filter(RequestScaler::followsRequests);
            if (app.isEmpty()) {
                services.remove(id);
                launching.remove(id);
                due.remove(id);
                decisions.remove(id);
                stats.remove(id);
                continue;
            }
            var service = services.computeIfAbsent(
                    id, absent -> new ScaledService(engine, app.get(), stats.of(id), turn.now()));
            service.demand.active(turn.now());
            service.demand.need(engine.desired(app.get()), turn.now());
            service.failure = Optional.empty();
            service.pausedUntil = Optional.empty();
            due.add(id);
        }
        changed.clear();
    }

    private void evaluate(Turn turn) {
        var now = turn.now();
        var actions = new ScaleActions(engine, turn, decisions, counted, service -> stats.store(service.id));
        failStarts(actions);
        var starved = launching.stream()
                .map(services::get)
                .filter(service -> service.starved(now))
                .toList();
        int changes = 0;
        for (var id : List.copyOf(due)) {
            if (changes == CHANGES_PER_TURN_MAX) {
                return;
            }
            var service = services.get(id);
            changes += service != null && evaluate(actions, service, starved) ? 1 : 0;
            due.remove(id);
        }
        if (ticked && changes == 0) {
            makeRoom(actions);
        }
    }

    /** Returns whether the count has changed. */
    private boolean evaluate(ScaleActions actions, ScaledService service, List<ScaledService> starved) {
        int before = engine.desired(service.app());
        boolean paused = service.pausedUntil.isPresent();
        actions.evaluate(
                service,
                starved.stream()
                        .filter(other -> other.mayDisplace(service))
                        .map(other -> other.id)
                        .toList());
        if (paused && service.pausedUntil.isEmpty()) {
            republish.accept(service.id);
        }
        int after = engine.desired(service.app());
        if (after > service.live().size() || engine.ledger(service.id).isPresent()) {
            launching.add(service.id);
        } else {
            launching.remove(service.id);
        }
        if (service.stats.follow(
                service.asleep(),
                service.app().definition().spec().sizes(),
                actions.turn().now())) {
            stats.store(service.id);
            if (before > 0 && after > 0) {
                decisions.add(service.id, actions.turn().now(), 0, after, "Woken by a deployment or a command.");
            }
        }
        return after != before;
    }

    private void failStarts(ScaleActions actions) {
        for (var instance : List.copyOf(unstarted)) {
            Optional.ofNullable(services.get(instance.appId()))
                    .ifPresent(service -> engine.state().history(service.id).exits().stream()
                            .filter(exit -> exit.taskId().equals(instance.taskId())
                                    && (exit.isFailure() || exit.state() == TaskState.TASK_ERROR))
                            .findFirst()
                            .ifPresent(exit -> {
                                actions.startFailed(service, exit);
                                republish.accept(service.id);
                            }));
        }
        unstarted.clear();
    }

    /** Acts for the service that has waited longest in each team first. */
    private void makeRoom(ScaleActions actions) {
        var waiting = launching.stream()
                .filter(id -> engine.ledger(id).isPresent())
                .sorted(Comparator.comparing(
                        id -> engine.ledger(id).orElseThrow().since()))
                .map(services::get)
                .toList();
        if (waiting.isEmpty()) {
            return;
        }
        var teams = services.values().stream().collect(Collectors.groupingBy(ScaledService::team));
        int changes = 0;
        for (var service : waiting) {
            if (changes < CHANGES_PER_TURN_MAX
                    && room.review(actions, service, teams.getOrDefault(service.team(), List.of()))) {
                changes++;
            }
        }
    }
}
