package io.moorage.engines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.api.volume.DataLoss;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.Controller;
import io.moorage.engines.cluster.PortProtection;
import io.moorage.engines.model.ClusterReader;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.FormatTemplates;
import io.moorage.engines.model.Variables;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.kind.WorkloadKind;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.ParameterProblem;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that create, change and remove clusters.
 *
 * @param warnings those of the current request
 */
record EngineKind(
        Clusters clusters, Controller controller, Notifier notifier, WorkloadHistory history, List<String> warnings)
        implements WorkloadKind {
    static final int CLUSTERS_MAX = 1000;
    private static final int ID_LENGTH_MAX = 63;
    private static final int DEFINITION_CHARS_MAX = 128 * 1024;

    @Override
    public String readId(Cursor definition) {
        var id = WorkloadKind.readPathId(definition, ID_LENGTH_MAX);
        // A master of the previous release would take the keys of 'shop/ray' for those of 'shop'.
        if (id.contains("/") && clusters.amongPreviousMasters()) {
            definition.invalidAt("id", "Cannot have a slash until all masters are upgraded.");
        }
        return id;
    }

    @Override
    public Optional<Notifier> workloadNotifier() {
        return Optional.of(notifier);
    }

    @Override
    public List<Action> actions() {
        return new EngineActions(clusters, controller).all();
    }

    @Override
    public Optional<WorkloadHistory> workloadHistory() {
        return Optional.of(history);
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return Optional.of(
                new KindPage("Engines", "Clusters of engines such as Flink, Ray and Hadoop.", KindPage.Purpose.OTHER)
                        .address("engines")
                        .guide("workloads/engines?section=failures")
                        .example("engine", "Engine", "moorage: 1\nkind: engine\nid: dask\ntemplate: dask\n"));
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(new EngineFormat(this, clusters));
    }

    @Override
    public Collection<String> ids() {
        return clusters.all().keySet();
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return clusters.find(id)
                .map(cluster -> new ClusterReport(clusters, controller, cluster, turn.now())
                        .build()
                        .ownsVolumes())
                .map(report ->
                        clusters.isPaused(id) ? report.paused().note("Paused. " + EngineActions.PAUSED) : report);
    }

    @Override
    public Optional<ListEntry> listEntry(Turn turn, String id) {
        return WorkloadKind.super
                .listEntry(turn, id)
                .map(row -> stall(turn, id)
                        .filter(any -> row.observation().condition() == Observation.Condition.HEALTHY)
                        .map(cause -> row.status(ListEntry.Status.UNHEALTHY, cause))
                        .orElse(row))
                .map(row -> clusters.losses().addTo(row, id, turn.now()));
    }

    private Optional<String> stall(Turn turn, String id) {
        return clusters.find(id)
                .flatMap(cluster -> JobReport.of(clusters, cluster, turn.now()))
                .flatMap(JobReport::stall);
    }

    /** Describes a cluster to the notifier. Offers do not show why the agent of a volume is missing. */
    Optional<Observation> observe(Turn turn, String id) {
        // The definition does not have the names of the instances' volumes.
        clusters.find(id)
                .ifPresent(cluster -> notifier.watchVolumes(
                        id, cluster.volumeUses(clusters.spec(cluster)).stream().flatMap(use -> use.names().stream())));
        return listEntry(turn, id)
                .map(ListEntry::observation)
                .map(seen -> seen.outage().isPresent() || stall(turn, id).isEmpty()
                        ? seen
                        : new Observation(
                                seen.condition(),
                                stall(turn, id).orElseThrow(),
                                seen.failedTask(),
                                Optional.of(new Observation.Outage(false, "", 0))))
                .map(seen -> seen.condition() != Observation.Condition.WAITING
                        ? seen
                        : clusters.volumes().withPrefix(Cluster.keyPrefix(id)).stream()
                                .filter(binding -> binding.state() != VolumeBinding.State.KEPT)
                                .flatMap(binding -> clusters.volumes().obstacle(binding).stream())
                                .findFirst()
                                .map(seen::withMessage)
                                .orElse(seen));
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        checkSize(definition.node(), "uris");
        // The import rejects unknown fields, after it has merged the definition with its template.
        definition.node().fieldNames().forEachRemaining(definition::get);
        var prepared = new EngineFormat(this, clusters).prepareImport(change, imported(change, definition));
        warnings.addAll(prepared.warnings());
        return () -> {
            prepared.action().run();
            change.turn().volumes().claims().changed(change.id());
        };
    }

    private static EngineImport imported(Change change, Cursor definition) {
        return new EngineImport(change.id(), change.role(), (ObjectNode) definition.node());
    }

    /** Returns a warning for each head that restarts only because its workers change. */
    List<String> restartWarnings(Cluster stored, ClusterSpec changed) {
        var running = clusters.spec(stored);
        return changed.components().values().stream()
                .filter(head -> stored.phase() == Cluster.Phase.ACTIVE
                        && running.components().containsKey(head.name())
                        && running.component(head.name()).digest().equals(head.digest())
                        && clusters.first(stored.id(), head)
                                .filter(task ->
                                        task.launch().terms().isEmpty() || Variables.needsFixedSizes(changed, head))
                                .isPresent()
                        && !Variables.demandedSizes(running, running.component(head.name()))
                                .equals(Variables.demandedSizes(changed, head)))
                .map(head -> "This change of the workers restarts '%s' of engine '%s', which can lose running jobs."
                        .formatted(head.name(), stored.id()))
                .toList();
    }

    /** Adds the warnings of the current request to its response, if that is an import or a change of scale. */
    Response withWarnings(Response response) {
        var all = List.copyOf(warnings);
        warnings.clear();
        if (all.isEmpty()
                || response.status() >= 300
                || !(JsonText.parse(response.body().toUtf8()) instanceof Parsed.Document(ObjectNode json))) {
            return response;
        }
        all.forEach(json.putArray("warnings")::add);
        return Answer.json(response.status(), json);
    }

    static void checkSize(JsonNode definition, String fetchField) {
        if (definition.toString().length() > DEFINITION_CHARS_MAX) {
            throw new RejectedException(
                    422,
                    "The definition exceeds %d characters. Fetch large files with '%s'."
                            .formatted(DEFINITION_CHARS_MAX, fetchField));
        }
    }

    /** Returns the cluster to store for a valid definition, or rejects it. */
    Cluster admit(Change change, ClusterSpec spec, JsonNode template, JsonNode definition) {
        var role = role(change, spec);
        var users = users(change, role, spec);
        var protection = PortProtection.decide(
                spec, users, kept(change.id(), spec), change.turn().caller().confined());
        var submitter = change.turn()
                .caller()
                .users()
                .submitter()
                .filter(any -> spec.components().values().stream()
                        .anyMatch(
                                component -> component.task().options().token().isPresent()));
        var cluster = new Cluster(
                change.id(),
                role,
                template,
                definition,
                users,
                Cluster.Phase.ACTIVE,
                protection.firewall(),
                protection.closed(),
                submitter);
        conflict(change.turn().caller(), cluster, spec).ifPresent(message -> {
            throw new RejectedException(409, message);
        });
        return cluster;
    }

    /** Returns the protection of the stored cluster. An open one stays open only as long as closing it would restart tasks. */
    private Optional<PortProtection> kept(String id, ClusterSpec spec) {
        return clusters.find(id)
                .filter(stored -> stored.protect()
                        || (stored.phase() == Cluster.Phase.ACTIVE
                                && (stored.closed() || !FormatTemplates.restartsAll(clusters.spec(stored), spec))))
                .map(PortProtection::of);
    }

    @Override
    public Role roleOf(Change change, Cursor definition) {
        return role(change, imported(change, definition).spec());
    }

    static Role role(Change change, ClusterSpec spec) {
        return spec.hasVolumes() ? PersistentVolumes.roleFor(change.role()) : change.role();
    }

    /** Applies the launch policy, and returns the user of each component that has one. */
    private Map<String, String> users(Change change, Role role, ClusterSpec spec) {
        var users = new HashMap<String, String>();
        spec.components().forEach((name, component) -> {
            ParameterProblem.find(component.task()).ifPresent(problem -> {
                throw new RejectedException(422, problem.message());
            });
            var admission = Admission.of(
                    change.turn().caller(),
                    component.task().withIdentity(role, component.task().user()),
                    clusters.find(change.id()).map(stored -> admitted(stored, component)));
            admission.rejection().ifPresent(message -> {
                throw new RejectedException(403, message);
            });
            admission.spec().user().or(admission.spec()::hostUser).ifPresent(user -> users.put(name, user));
        });
        return users;
    }

    /** Returns a stored component as it was admitted. The cluster records the default role's confinement as that role's user. */
    private static TaskSpec admitted(Cluster stored, Component component) {
        var task = stored.taskSpec(component);
        return stored.users().containsValue(RoleUser.DEFAULT)
                ? task.withIdentity(stored.role(), Optional.empty()).withConfinement(Confinement.CONFINED)
                : task;
    }

    private Optional<String> conflict(Requester caller, Cluster cluster, ClusterSpec spec) {
        var stored = clusters.find(cluster.id());
        var own =
                clusters.all().values().stream().map(Cluster::role).filter(SharedLimit.tenant(caller, cluster.role()));
        if (stored.isEmpty()
                && !new SharedLimit(CLUSTERS_MAX, "clusters")
                        .admits(clusters.all().size(), 1, own::count)) {
            return Optional.of("The limit of %d clusters is reached. Remove one first.".formatted(CLUSTERS_MAX));
        }
        if (stored.isPresent() && stored.get().phase() == Cluster.Phase.PURGED) {
            return Optional.of("Cluster '%s' is being deleted. Retry when it is gone.".formatted(cluster.id()));
        }
        if (stored.isPresent() && !stored.get().role().equals(cluster.role())) {
            return Optional.of("Cluster '%s' cannot move from role '%s' to '%s'. Delete it first."
                    .formatted(
                            cluster.id(),
                            stored.get().role().value(),
                            cluster.role().value()));
        }
        if (!clusters.roles().hasRoom(cluster.role())) {
            return Optional.of(RoleUse.noRoom(cluster.role()));
        }
        return spec.components().values().stream()
                .flatMap(component ->
                        cluster.member(component, 0, false, clusters.amongPreviousMasters()).volumes().stream())
                .flatMap(request -> clusters.volumes().conflict(request).stream())
                .findFirst()
                .or(() -> hiddenData(cluster, spec));
    }

    /** Returns an error message if a named volume would take the place of an instance's own. */
    private Optional<String> hiddenData(Cluster cluster, ClusterSpec spec) {
        return spec.components().values().stream()
                .filter(component -> component.task().mounts().stream()
                        .anyMatch(mount -> mount.path().equals("data")))
                .filter(component -> clusters.volumes()
                                .find(cluster.key(component.name(), 0))
                                .isPresent()
                        || clusters.find(cluster.id())
                                .map(stored ->
                                        clusters.spec(stored).components().get(component.name()))
                                .filter(before -> before.volumeMib() > 0)
                                .isPresent())
                .findFirst()
                .map(component ->
                        "Component '%s' has a volume for each instance, and would start without its data. Mount the named volume at another path than 'data', or use another ID."
                                .formatted(component.name()));
    }

    @Override
    public int countMax() {
        return ClusterReader.TASKS_MAX;
    }

    @Override
    public void scale(Change change, String component, int count) {
        var cluster = clusters.find(change.id()).orElseThrow();
        if (cluster.phase() != Cluster.Phase.ACTIVE) {
            throw new RejectedException(
                    409, "Cluster '%s' was removed. Start it with 'moor run'.".formatted(change.id()));
        }
        var scaled =
                cluster.with(cluster.source().withCount(clusters.spec(cluster).component(component), count));
        var problems = new Problems(Dialect.NATIVE);
        var spec = ClusterReader.read(scaled.template(), scaled.definition(), problems);
        if (!problems.all().isEmpty()) {
            throw new RejectedException(422, problems.all().getFirst().message());
        }
        change.turn().volumes().rejection(scaled.volumeUses(spec)).ifPresent(message -> {
            throw new RejectedException(409, message);
        });
        warnings.addAll(restartWarnings(cluster, spec));
        clusters.put(scaled);
        if (change.force()) {
            controller.skipDrain(change.turn(), scaled, component);
        }
    }

    @Override
    public void replace(Change change, TaskId taskId) {
        var task = clusters.instances(change.id()).stream()
                .filter(one -> one.taskId().equals(taskId))
                .findFirst()
                .orElseThrow(() -> new RejectedException(
                        404, "Cluster '%s' runs no task '%s'.".formatted(change.id(), taskId.value())));
        controller.replace(change.turn(), task, change.force());
    }

    @Override
    public List<DataLoss> purgeLosses(Change change) {
        var losses = new ArrayList<>(clusters.volumes().losses(Cluster.keyPrefix(change.id())));
        if (clusters.records().exist(change.id())) {
            losses.add(new DataLoss(
                    "job-state", "the state from which its jobs would resume, with their checkpoints in the store"));
        }
        return losses;
    }

    @Override
    public void remove(Change change) {
        clusters.find(change.id())
                .filter(cluster -> cluster.phase() != Cluster.Phase.PURGED)
                .ifPresent(cluster ->
                        clusters.put(cluster.in(change.purge() ? Cluster.Phase.PURGED : Cluster.Phase.REMOVED)));
        if (change.force()) {
            clusters.find(change.id()).ifPresent(cluster -> controller.stopAll(change.turn(), cluster));
        }
    }
}
