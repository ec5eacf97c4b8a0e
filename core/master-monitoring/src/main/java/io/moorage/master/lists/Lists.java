package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.master.alerts.Findings;
import io.moorage.master.certificates.AutomaticCertificates;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.explain.Remedies;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.ProxyPolls;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.parts.Parts;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.volumes.named.VolumeViews;
import io.moorage.master.workloads.SnapshotCache;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.protocol.api.MembershipApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Builds the documents of the list routes on worker threads. Each method throws {@link IllegalArgumentException} for an
 * invalid parameter before it reads anything.
 */
public final class Lists {
    private final Vertx vertx;
    private final Sources sources;
    private final SnapshotCache<TaskSnapshot> tasks;

    /** The inputs of the lists. {@code excluded} names the resources that count in no share. */
    public record Sources(
            MasterLoop loop,
            ClusterHistory history,
            RecentChanges changes,
            ProxyPolls proxyPolls,
            WorkloadIndex workloads,
            PluginHost plugins,
            MasterProblems masterProblems,
            ClockProblem clockProblem,
            Supplier<MembershipApi.MasterList> masters,
            Function<Caller, List<AutomaticCertificates.Trouble>> certificates,
            Supplier<Optional<String>> zooKeeperProblem,
            Supplier<Optional<String>> storageProblem,
            Supplier<Optional<String>> backupProblem,
            VolumeViews volumes,
            Authority authority,
            Set<String> excluded) {}

    /** One request. */
    public record Read(Caller caller, Viewer viewer, Map<String, List<String>> parameters) {}

    public Lists(Vertx vertx, Sources sources) {
        this.vertx = vertx;
        this.sources = sources;
        tasks = new SnapshotCache<>(vertx, this::loadTasks, TaskSnapshot::lifetime);
    }

    public Future<ObjectNode> tasks(Read read) {
        var query = TaskRow.LIST.parse(read.parameters);
        return render(tasks.get(), all -> all.page(read.viewer, query).put("complete", all.complete()));
    }

    /** Returns empty if the task is unknown or hidden from the caller. */
    public Future<Optional<ObjectNode>> task(Read read, TaskKey key) {
        return vertx.executeBlocking(
                () -> taskSource(read.viewer.state())
                        .find(key)
                        .filter(row -> row.visibleTo(read.viewer))
                        .map(row -> row.toDetailJson(sources.authority.sandbox(read.caller, key))),
                false);
    }

    public Future<ObjectNode> agents(Read read) {
        var query = AgentRow.LIST.parse(read.parameters);
        return vertx.executeBlocking(() -> query.page(AgentRow.all(read.viewer), AgentRow::toJson), false);
    }

    public Future<ObjectNode> agentPlugins(Read read) {
        var query = AgentPluginRow.LIST.parse(read.parameters);
        return vertx.executeBlocking(
                () -> query.page(AgentPluginRow.all(read.viewer.state()), AgentPluginRow::toJson), false);
    }

    public Future<ObjectNode> frameworks(Read read) {
        var query = FrameworkRow.LIST.parse(read.parameters);
        return render(
                tasks.get(),
                all -> query.page(FrameworkRow.all(read.viewer, all, sources.excluded), FrameworkRow::toJson));
    }

    public Future<ObjectNode> roles(Read read) {
        var query = RoleRow.LIST.parse(read.parameters);
        return render(tasks.get(), all -> query.page(RoleRow.all(read.viewer, all, sources.excluded), RoleRow::toJson));
    }

    public Future<ObjectNode> workloads(Read read) {
        var query = WorkloadRow.LIST.parse(read.parameters);
        return render(readWorkloads(read), found -> {
            var explainer = explainer(read);
            var page = query.page(found.rows(), row -> explainer.explained(row).json());
            found.unavailable().forEach(page.putArray("unavailable")::add);
            return page;
        });
    }

    /** Returns empty if the workload is unknown or hidden from the caller. Fails if its plugin does not respond. */
    public Future<Optional<ObjectNode>> explanation(Read read, String kind, String id) {
        return sources.workloads
                .find(read.caller, kind, id)
                .compose(found -> vertx.executeBlocking(() -> found.map(explainer(read)::toJson), false));
    }

    public Future<ObjectNode> problems(Read read) {
        var query = Problem.LIST.parse(read.parameters);
        return render(
                readWorkloads(read),
                found -> query.page(findProblems(read, found, explainer(read)::explained), Problem::toJson));
    }

    /** Returns the problems for the operator's webhook. */
    public Future<Findings> alerts() {
        var state = sources.loop.published().state();
        boolean knowsIngresses = IngressProblems.isConclusive(sources.proxyPolls);
        var read = new Read(Caller.OWNER, new Viewer(state, Sight.ALL), Map.of());
        boolean pluginsLoaded = sources.plugins.missing().isEmpty();
        return sources.workloads
                .readForAlerts(read.caller, RunProblems::isTroubled)
                .compose(found -> vertx.executeBlocking(
                        () -> AlertSelection.of(
                                findProblems(read, found, explainer(read)::explained),
                                state,
                                found,
                                pluginsLoaded,
                                Instant.now()),
                        false))
                .map(findings -> knowsIngresses
                        ? findings
                        : new Findings(
                                findings.problems(),
                                findings.unknown().or(alert -> alert.type().equals("ingress"))));
    }

    public Future<ObjectNode> changes(Read read) {
        var parameters = new HashMap<>(read.parameters);
        var owner = Optional.ofNullable(parameters.remove(Parts.PARAMETER)).map(List::getLast);
        var query = ChangeRow.LIST.parse(parameters);
        var workloads = readWorkloads(read);
        return tasks.get()
                .compose(all -> render(workloads, found -> {
                    var rows = ChangeRow.all(read.viewer, sources.changes, all, found.rows());
                    sources.workloads.parts(read.caller, owner).ifPresent(parts -> {
                        var plugins = sources.workloads.pluginsByKind();
                        rows.removeIf(row -> !parts.contains(plugins.getOrDefault(row.kind(), ""), row.workload()));
                    });
                    return query.page(rows, ChangeRow::toJson);
                }));
    }

    public Future<ObjectNode> summary(Read read) {
        var workloads = sources.workloads.read(read.caller);
        return tasks.get()
                .compose(all -> render(
                        workloads,
                        found -> ClusterSummary.of(
                                read.viewer, all, found.rows(), findProblems(read, found, row -> row), Instant.now())));
    }

    /** Reads only the requested kinds, so that a slow plugin does not delay the lists of others. */
    private Future<WorkloadIndex.Result> readWorkloads(Read read) {
        var kinds = String.join(",", read.parameters.getOrDefault("kind", List.of()));
        return sources.workloads.read(
                read.caller,
                kind -> kinds.isEmpty() || List.of(kinds.split(",", -1)).contains(kind));
    }

    private RowExplainer explainer(Read read) {
        var state = read.viewer.state();
        var remedies =
                new Remedies(state, sources.loop.sharing(), sources.loop.config(), read.viewer.sight(), Instant.now());
        return new RowExplainer(read.viewer, taskSource(state), remedies);
    }

    private List<Problem> findProblems(Read read, WorkloadIndex.Result workloads, UnaryOperator<WorkloadRow> explain) {
        var plugins = sources.plugins.list().stream()
                .filter(plugin -> sources.authority.seesPlugin(read.caller, plugin.id()))
                .toList();
        return new ProblemFinder()
                .masterHosts(sources.masterProblems, read.viewer.seesAll())
                .masters(sources.masters.get().masters())
                .zooKeeper(sources.zooKeeperProblem.get())
                .storage(
                        sources.storageProblem.get(),
                        sources.authority.sight(read.caller).equals(Sight.ALL))
                .backups(sources.backupProblem.get(), read.viewer.seesAll())
                .plugins(plugins)
                .certificates(sources.certificates.apply(read.caller))
                .cluster(read.viewer)
                .clocks(sources.clockProblem, read.viewer)
                .openServices(
                        read.viewer,
                        sources.authority.rules().current().launchPolicy().serviceProtection())
                .volumes(sources.volumes.rows(read.viewer.state(), read.viewer.sight()))
                .ingresses(sources.proxyPolls, read.viewer)
                .workloads(workloads, explain, Instant.now())
                .problems();
    }

    private TaskSnapshot loadTasks() {
        return new TaskSnapshot(taskSource(sources.loop.published().state()), tasks.latest());
    }

    private TaskSource taskSource(ClusterState state) {
        return new TaskSource(state, sources.history, sources.plugins.listings());
    }

    private <T> Future<ObjectNode> render(Future<T> input, Function<T, ObjectNode> document) {
        return input.compose(value -> vertx.executeBlocking(() -> document.apply(value), false));
    }
}
