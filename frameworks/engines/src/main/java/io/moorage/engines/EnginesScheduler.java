package io.moorage.engines;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.volume.VolumeUse;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.Controller;
import io.moorage.engines.template.Templates;
import io.moorage.framework.BundledScheduler;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.KindRoutes;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.VolumeRoutes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Connects the master's events and requests to the clusters. */
final class EnginesScheduler extends BundledScheduler {
    /** For {@code PreviousRelease}: the master sets this key, {@code PreviousMasters.SETTING}, while another one may run 0.5. */
    static final String PREVIOUS_MASTERS = "previous_masters";

    private static final String TEMPLATES_PATH = EnginesSchedulerFactory.PATH + "/templates/";
    private static final String FLINK_LIBRARY_PATH = EnginesSchedulerFactory.PATH + "/moorage-flink.jar";
    private static final String AFTER_VOLUME_LOSS =
            "Its instance is held, unless the volume has 'recover: {empty: true}', as that of a DataNode does.";

    private final Clusters clusters;
    private final Controller controller;
    private final EngineKind kind;

    EnginesScheduler(Start start, FrameworkInfo framework) {
        super("engines");
        clusters = new Clusters(
                correctedState(start, Clusters.TIMES), start.config().containsKey(PREVIOUS_MASTERS));
        controller = new Controller(clusters, framework, HomeRegion.of(start));
        var history = new WorkloadHistory(start, (turn, id) -> clusters.find(id).isPresent());
        addParticipant(history);
        kind = new EngineKind(clusters, controller, new Notifier(), history, new ArrayList<>());
        addParticipant(kind.notifier().start(start, kind::observe));
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        clusters.losses().on(turn, event, clusters, kind.notifier(), id -> AFTER_VOLUME_LOSS);
        if (event instanceof SchedulerEvent.Update update) {
            clusters.records().leases().on(update.status());
        }
        clusters.routes().on(event);
        controller.on(turn, event);
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        if (request.method().equals("GET") && request.path().startsWith(TEMPLATES_PATH)) {
            return Templates.find(request.path().substring(TEMPLATES_PATH.length()))
                    .map(template -> Answer.json(200, template))
                    .orElseGet(
                            () -> Answer.message(404, "Unknown template. Use one of %s.".formatted(Templates.NAMES)));
        }
        if (request.method().equals("GET") && request.path().equals(FLINK_LIBRARY_PATH)) {
            return new Response(200, Map.of("Content-Type", "application/java-archive"), Templates.flinkLibrary());
        }
        return request.path().equals(RecordRoutes.PATH)
                ? new RecordRoutes(clusters, turn).answer(request)
                : kind.withWarnings(KindRoutes.answer(kind, turn, request));
    }

    @Override
    protected Response answerVolumes(Turn turn, Request request) {
        return new VolumeRoutes(clusters.volumes(), clusters).answer(turn, request);
    }

    @Override
    public Stream<Map.Entry<String, TaskSpec>> storedSpecs() {
        return clusters.all().values().stream()
                .flatMap(cluster -> clusters.spec(cluster).components().values().stream()
                        .map(component -> Map.entry(cluster.id(), cluster.taskSpec(component))));
    }

    @Override
    public Batch trimHistory(Instant now, long entropy, boolean urgent) {
        return runInTurn(now, entropy, turn -> kind.history().trim());
    }

    @Override
    public boolean acceptsWhenFull(Request request, Instant now) {
        return request.path().equals(RecordRoutes.PATH)
                ? new RecordRoutes(clusters, new Turn(now, 0)).isModest(request)
                : KindRoutes.addsNothing(kind, new Turn(now, 0), request);
    }

    @Override
    protected void settle(Turn turn) {
        // A leader that has not renewed its lease hangs or is cut off, which its agent may not notice.
        for (var lease : clusters.records().leases().removeExpired(turn.now())) {
            clusters.instances(lease.engine()).stream()
                    .filter(task -> task.taskId().equals(lease.holder()))
                    .forEach(task -> controller.replace(turn, task, true));
        }
        controller.settle(turn);
    }

    @Override
    protected Optional<Collection<String>> workloadsWithVolumes() {
        return Optional.of(clusters.all().keySet());
    }

    @Override
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return clusters.find(id)
                .map(cluster -> cluster.volumeUses(clusters.spec(cluster)))
                .orElse(List.of());
    }
}
