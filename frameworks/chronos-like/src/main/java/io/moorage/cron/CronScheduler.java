package io.moorage.cron;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.api.volume.VolumeUse;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.EarlySlots;
import io.moorage.cron.engine.StateLoader;
import io.moorage.cron.http.Api;
import io.moorage.cron.http.BatchChecks;
import io.moorage.cron.http.CronKind;
import io.moorage.cron.model.JobName;
import io.moorage.framework.BundledScheduler;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.KindRoutes;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.StoredVersions;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.offer.Packing;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One life of the framework: each event becomes one turn of the engine and one batch. */
final class CronScheduler extends BundledScheduler {

    private static final int WARNINGS_MAX = 10;

    private final CronEngine engine;
    private final Api routes;
    private final CronKind kind;
    private final WorkloadHistory history;
    private final BatchChecks checks = new BatchChecks();

    CronScheduler(Start start, FrameworkInfo framework, Duration retryAfter, boolean rerunPreempted) {
        super("cron");
        engine = new CronEngine(
                StateLoader.load(correctedState(start, StateLoader.times(retryAfter)), start.now()),
                retryAfter,
                framework,
                HomeRegion.of(start),
                rerunPreempted);
        routes = new Api(engine, start.config());
        history = new WorkloadHistory(
                start,
                (turn, id) -> JobName.parse(id)
                        .toOptional()
                        .flatMap(engine.state()::job)
                        .isPresent());
        addParticipant(history);
        kind = new CronKind(engine, checks, retryAfter, history);
        engine.state().use(Packing.of(start));
        engine.state().use(volumeClaims());
        addParticipant(engine.state()
                .notifier()
                .start(start, (turn, id) -> kind.listEntry(turn, id).map(ListEntry::placementObservation)));
        Optional.ofNullable(start.config().get(IoCall.SendHttp.ALLOWED_CONFIG_KEY))
                .map(patterns -> Stream.of(patterns.split(" ", -1)).flatMap(text -> UrlPattern.parse(text).stream()))
                .ifPresent(patterns -> engine.state().allowHttp(patterns.toList()));
        ClusterLineage.restoredAt(start.incarnation().epoch().clusterId())
                .ifPresent(engine.state()::restoredFromBackup);
        logUnreadable(
                engine.state().quarantine(),
                "Skipping stored record ''{0}'', which cannot be read: {1}. Repair the record or delete its job.");
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        engine.on(turn, event);
    }

    @Override
    protected void onIoEvent(Turn turn, IoEvent event) {
        engine.onIo(turn, event);
        checks.on(turn, event, this::answer);
    }

    @Override
    protected boolean takeRequest(Turn turn, SchedulerEvent.Requested requested) {
        boolean toKind = KindRoutes.kindOf(requested.request()).isPresent();
        if (toKind) {
            checks.handle(turn, requested, this::answer);
        }
        return toKind;
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        return KindRoutes.kindOf(request).isPresent()
                ? KindRoutes.answer(kind, turn, request)
                : Api.definedName(request)
                        .map(name -> StoredVersions.track(kind, turn, name, () -> routes.handle(turn, request)))
                        .orElseGet(() -> routes.handle(turn, request));
    }

    @Override
    protected Optional<JsonNode> waiting(Turn turn, String id) {
        return JobName.parse(id)
                .toOptional()
                .flatMap(name -> engine.state().job(turn.caller(), name))
                .map(job -> engine.waitingWork(job, turn.now()).toJson());
    }

    @Override
    protected Map<String, String> violations(Turn turn) {
        var found = new TreeMap<>(super.violations(turn));
        engine.state()
                .jobs(turn.caller())
                .forEach(job -> engine.state()
                        .webhookViolation(turn.caller(), job.definition())
                        .ifPresent(message -> found.putIfAbsent(job.name().value(), message)));
        return found;
    }

    @Override
    public Stream<Map.Entry<String, TaskSpec>> storedSpecs() {
        return engine.state().jobs().stream()
                .map(each -> Map.entry(each.name().value(), each.definition().spec()));
    }

    @Override
    protected List<String> clockWarnings(Turn turn) {
        return engine.state()
                .jobs(turn.caller())
                .flatMap(job ->
                        EarlySlots.warning(job, turn.now())
                                .map(warning -> "Job '%s': %s".formatted(job.name(), warning))
                                .stream())
                .limit(WARNINGS_MAX)
                .toList();
    }

    @Override
    public Batch trimHistory(Instant now, long entropy, boolean urgent) {
        return runInTurn(now, entropy, turn -> {
            history.trim();
            if (urgent) {
                engine.state().trimHistories();
            }
        });
    }

    @Override
    public boolean acceptsWhenFull(Request request, Instant now) {
        var turn = new Turn(now, 0);
        return KindRoutes.addsNothing(kind, turn, request) || routes.addsNothing(turn, request);
    }

    @Override
    protected Response failure() {
        return Api.failure(failureMessage());
    }

    @Override
    protected void settle(Turn turn) {
        engine.settle(turn);
    }

    @Override
    protected Optional<Collection<String>> workloadsWithVolumes() {
        return Optional.of(kind.ids());
    }

    @Override
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return kind.format()
                .filter(format -> format.origin(turn, id).isPresent())
                .flatMap(format -> format.describe(turn, id))
                .map(found -> VolumeUses.of(found.definition()))
                .orElse(List.of());
    }
}
