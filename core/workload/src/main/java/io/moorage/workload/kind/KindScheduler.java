package io.moorage.workload.kind;

import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.Start;
import io.moorage.api.volume.DataLoss;
import io.moorage.api.volume.VolumeUse;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.notify.Notifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The recommended base class of a scheduler. It serves one workload kind, which then works with {@code moor run} and the console.
 * Declare the kind with {@link #describeKind}, read its definitions with a {@link KindFormat}, and let a {@link
 * io.moorage.workload.supervisor.GangSupervisor} run its tasks. {@code moor plugin new scheduler} creates such a project.
 */
@Stable
public abstract class KindScheduler extends TurnScheduler implements WorkloadKind {
    private final Optional<Notifier> notifier;
    private final Optional<WorkloadHistory> history;

    /** Creates a scheduler whose workloads have neither the field {@code notify} nor versions. */
    public KindScheduler() {
        notifier = Optional.empty();
        history = Optional.empty();
    }

    /** Creates a scheduler whose workloads have versions and the field {@code notify}. Their reports decide what is sent. */
    @SuppressWarnings("this-escape") // The observer is first called in a turn.
    protected KindScheduler(Start start) {
        notifier = Optional.of(new Notifier());
        addParticipant(
                notifier.get().start(start, (turn, id) -> listEntry(turn, id).map(ListEntry::observation)));
        history = Optional.of(new WorkloadHistory(start, (turn, id) -> KindRoutes.exists(this, turn, id)));
        addParticipant(history.get());
    }

    /**
     * Sets the progress or the result of an action whose handler returned {@link Action.Result#running}. Call it in any later turn.
     *
     * @since 0.6
     */
    protected final void reportAction(Turn turn, String id, String action, Action.Result result) {
        history.ifPresent(own -> own.report(turn, id, action, result));
    }

    @Experimental
    @Override
    public Optional<WorkloadHistory> workloadHistory() {
        return history;
    }

    @Experimental
    @Override
    public Optional<Notifier> workloadNotifier() {
        return notifier;
    }

    /** Returns the persistent volumes that {@link #answerVolumes} knows. Override it if a purge gives up other data too. */
    @Experimental
    @Override
    public List<DataLoss> purgeLosses(Change change) {
        var body = Blob.utf8(JsonText.print(JsonText.object().put("workload", change.id())));
        var response = answerVolumes(
                change.turn(),
                new Request(
                        "POST",
                        VOLUMES_PATH + "losses",
                        Map.of(),
                        Map.of(),
                        body,
                        change.call().request().caller()));
        return response.status() == 200
                        && JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(var json)
                ? json.properties().stream()
                        .map(loss -> new DataLoss(loss.getKey(), loss.getValue().asText()))
                        .toList()
                : List.of();
    }

    /** Describes a framework that serves the workload kind of the same name. */
    public static SchedulerDescription describeKind(String kind) {
        return describe(kind, List.of()).withKinds(kind);
    }

    /**
     * Describes such a framework whose workloads publish addresses and routes. Operators are alerted when one of them has no ready task.
     *
     * @since 0.6
     */
    public static SchedulerDescription describeServingKind(String kind) {
        return describeKind(kind)
                .withLabel(ServiceAddresses.LABEL, "true")
                .withLabel(RoutedWorkload.LABEL, "true")
                .withLabel(PluginLabels.ALWAYS_ON, "true");
    }

    @Experimental
    @Override
    protected Optional<Collection<String>> workloadsWithVolumes() {
        return format().map(any -> ids());
    }

    @Experimental
    @Override
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return format().flatMap(format -> format.describe(turn, id))
                .map(found -> VolumeUses.of(found.definition()))
                .orElse(List.of());
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        return KindRoutes.answer(this, turn, request);
    }

    @Override
    protected Response failure() {
        return Answer.message(500, "Internal error in the scheduler. See the log for details.");
    }
}
