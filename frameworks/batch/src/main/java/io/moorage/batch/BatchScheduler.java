package io.moorage.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.volume.VolumeUse;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.EarlierGangs;
import io.moorage.batch.engine.JobCapacity;
import io.moorage.batch.engine.JobClaims;
import io.moorage.batch.engine.StateLoader;
import io.moorage.batch.http.Api;
import io.moorage.batch.http.BatchKind;
import io.moorage.batch.model.JobLimits;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.framework.BundledScheduler;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.KindRoutes;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.StoredVersions;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.offer.Packing;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskSpec;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One life of the framework: each event becomes one turn of the engine and one batch. */
final class BatchScheduler extends BundledScheduler {

    private final BatchEngine engine;
    private final Api routes;
    private final BatchKind kind;
    private final WorkloadHistory history;

    BatchScheduler(Start start, FrameworkInfo framework) {
        super("batch");
        engine = new BatchEngine(
                StateLoader.load(correctedState(start, StateLoader.TIMES)),
                framework,
                HomeRegion.of(start),
                start.archives());
        routes = new Api(engine);
        history = new WorkloadHistory(
                start,
                (turn, id) -> !engine.state().members(id).isEmpty()
                        || engine.state()
                                .stored()
                                .get(Requester.UNRESTRICTED, id)
                                .toOptional()
                                .isPresent());
        addParticipant(history);
        engine.state().onErase(history::mayHaveEnded);
        kind = new BatchKind(engine, history);
        engine.state().use(Packing.of(start));
        engine.state().use(volumeClaims());
        int room = Integer.parseInt(start.config().getOrDefault("master_tasks_max", "0"));
        engine.state().limitLive(Math.max(JobLimits.CONCURRENCY_MAX, room));
        EarlierGangs.migrate(engine.state(), start);
        addParticipant(engine.state()
                .notifier()
                .start(start, (turn, id) -> kind.listEntry(turn, id).map(ListEntry::placementObservation)));
        engine.state().runIn(start.incarnation().epoch().clusterId());
        logUnreadable(
                engine.state().quarantine(),
                "Skipping stored record ''{0}'': {1}. Repair the record or remove its job.");
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        engine.on(turn, event);
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        return KindRoutes.kindOf(request).isPresent()
                ? KindRoutes.answer(kind, turn, request)
                : Api.definedId(request)
                        .map(id -> StoredVersions.track(kind, turn, id, () -> routes.handle(turn, request)))
                        .orElseGet(() -> routes.handle(turn, request));
    }

    @Override
    protected Optional<JsonNode> waiting(Turn turn, String id) {
        // A workflow is explained by its first step that waits for offers.
        return engine.state().members(id).stream()
                .filter(job -> turn.caller().owns(job.definition().role()))
                .map(engine::waitingWork)
                .min(Comparator.comparing(work -> work.waiting() == 0))
                .map(WaitingWork::toJson);
    }

    @Override
    public Stream<Map.Entry<String, TaskSpec>> storedSpecs() {
        return engine.state().jobs().stream()
                .map(each -> Map.entry(each.id(), each.definition().spec()));
    }

    @Override
    protected Map<String, String> violations(Turn turn) {
        var found = new TreeMap<>(super.violations(turn));
        engine.state()
                .stored()
                .all(turn.caller())
                .forEach(stored -> turn.caller()
                        .policy()
                        .idViolation(stored.role(), stored.id())
                        .ifPresent(message -> found.putIfAbsent(stored.id(), message)));
        return found;
    }

    @Override
    protected Stream<String> limitWarnings() {
        return new JobCapacity(engine.state()).warnings();
    }

    @Override
    public Batch trimHistory(Instant now, long entropy, boolean urgent) {
        // Results and retries are not history: only the user, forgetAfterSeconds or JobCapacity deletes a job.
        return runInTurn(now, entropy, turn -> history.trim());
    }

    @Override
    public boolean acceptsWhenFull(Request request, Instant now) {
        return KindRoutes.addsNothing(kind, new Turn(now, 0), request);
    }

    @Override
    protected void settle(Turn turn) {
        engine.settle(turn);
    }

    @Override
    protected Optional<Collection<String>> workloadsWithVolumes() {
        return Optional.of(Stream.concat(
                        kind.ids().stream(),
                        engine.state().stored().all(Requester.UNRESTRICTED).map(StoredDefinition::id))
                .distinct()
                .toList());
    }

    @Override
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return JobClaims.of(engine.state(), id);
    }
}
