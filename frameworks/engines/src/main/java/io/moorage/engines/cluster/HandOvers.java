package io.moorage.engines.cluster;

import io.moorage.api.Filters;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engines.model.Component;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports the workers that a cluster can do without, and drains them when the master requests their resources.
 *
 * <p>A worker's idle report is up to 2 s old, or 3 s in Docker. Work that it took meanwhile is drained as usual.
 */
final class HandOvers {
    private static final Filters ASK_AGAIN = new Filters(Duration.ofSeconds(5));
    private static final Comparator<Instance> CHEAPEST_FIRST = Comparator.comparing((Instance task) -> !task.idle())
            .thenComparing(Instance::ready)
            .thenComparing(Instance::since, Comparator.reverseOrder())
            .thenComparing(task -> task.taskId().value());

    private final Clusters clusters;
    private final Map<String, List<ElasticTasks>> reported = new HashMap<>();

    /** The deadlines of requests for idle workers, so that a worker that becomes idle need not wait for the next one. */
    private final Map<TaskId, Instant> wantedIfIdle = new HashMap<>();

    HandOvers(Clusters clusters) {
        this.clusters = clusters;
    }

    /** Forgets the reports, as the master does when a subscription ends. */
    void subscribed() {
        reported.clear();
    }

    /** Sends the reports that have changed. Call it after the cluster has been planned. */
    void report(Turn turn, Cluster cluster) {
        var current = cluster.phase() != Cluster.Phase.ACTIVE
                ? List.<ElasticTasks>of()
                : clusters.spec(cluster).components().values().stream()
                        .flatMap(component -> Stream.concat(
                                Stream.of(elasticTasks(cluster, component)).filter(tasks -> tasks.spare() > 0),
                                Stream.of(pinnedTasks(cluster, component))
                                        .filter(pinned -> !pinned.tasks().isEmpty())))
                        .toList();
        var before = reported.getOrDefault(cluster.id(), List.of());
        before.stream()
                .map(ElasticTasks::id)
                .filter(id -> current.stream().noneMatch(tasks -> tasks.id().equals(id)))
                .forEach(id -> turn.call(new SchedulerCall.ReportElastic(new ElasticTasks(id, List.of(), 0))));
        current.stream()
                .filter(tasks -> !before.contains(tasks))
                .forEach(tasks -> turn.call(new SchedulerCall.ReportElastic(tasks)));
        reported.compute(cluster.id(), (id, old) -> current.isEmpty() ? null : current);
    }

    private ElasticTasks elasticTasks(Cluster cluster, Component component) {
        var tasks =
                candidates(cluster, component).stream().map(Instance::taskId).toList();
        return new ElasticTasks(
                Cluster.keyPrefix(cluster.id()) + component.name(),
                tasks,
                Math.min(tasks.size(), surplus(cluster, component)));
    }

    private ElasticTasks pinnedTasks(Cluster cluster, Component component) {
        var tasks = clusters.instances(cluster.id(), component.name()).stream()
                .filter(Instance::pinned)
                .map(Instance::taskId);
        return new ElasticTasks(Cluster.keyPrefix(cluster.id()) + component.name() + "/pinned", tasks.toList(), 0);
    }

    void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.ReleaseRequested release) {
            wantedIfIdle.values().removeIf(turn.now()::isAfter);
            release.requests().forEach(request -> release(turn, request));
        } else if (event instanceof SchedulerEvent.Update update) {
            var taskId = update.status().taskId();
            if (wantedIfIdle.getOrDefault(taskId, Instant.MIN).isAfter(turn.now())) {
                releaseIdle(turn, taskId);
            }
        }
    }

    /** Drains the requested workers. Unless the request is for idle ones only, it drains all of them or none. */
    private void release(Turn turn, ReleaseRequest request) {
        if (request.idleOnly()) {
            request.tasks().forEach(taskId -> wantedIfIdle.put(taskId, request.deadline()));
            request.tasks().forEach(taskId -> releaseIdle(turn, taskId));
            return;
        }
        var chosen = new ArrayList<Instance>();
        if (request.tasks().stream().allMatch(taskId -> choose(taskId, false, chosen))) {
            chosen.forEach(task -> handOver(turn, task));
            turn.call(new SchedulerCall.AcceptInverseOffers(List.of(request.id()), ASK_AGAIN));
        } else {
            turn.call(new SchedulerCall.DeclineInverseOffers(List.of(request.id()), ASK_AGAIN));
        }
    }

    private void releaseIdle(Turn turn, TaskId taskId) {
        var chosen = new ArrayList<Instance>();
        choose(taskId, true, chosen);
        chosen.forEach(task -> handOver(turn, task));
    }

    /** Adds the cheapest equal worker on the task's agent. Returns false if the task's resources cannot be released. */
    private boolean choose(TaskId taskId, boolean idleOnly, List<Instance> chosen) {
        var named = clusters.instance(taskId).filter(task -> task.goal() == Instance.Goal.RUN);
        if (named.isEmpty()) {
            return true;
        }
        var cluster = clusters.find(named.get().launch().cluster()).orElseThrow();
        var component =
                clusters.spec(cluster).components().get(named.get().launch().component());
        if (component == null) {
            return false;
        }
        var candidates = candidates(cluster, component);
        var worker = candidates.stream()
                .filter(task -> task.agentId().equals(named.get().agentId()))
                .filter(task -> !chosen.contains(task) && (task.idle() || !idleOnly))
                // Prefer the named one of equals, or a later name in the request would find its task already leaving.
                .min(Comparator.comparing((Instance task) -> !task.idle())
                        .thenComparing(task -> !task.taskId().equals(taskId)))
                .filter(task -> candidates.stream().filter(chosen::contains).count() < surplus(cluster, component));
        worker.ifPresent(chosen::add);
        return worker.isPresent();
    }

    private void handOver(Turn turn, Instance task) {
        Stops.of(clusters, task, turn).handOver(task, clusters.component(task).orElseThrow());
        clusters.recordHandOver(task, turn.now());
    }

    /** Returns the added workers that can leave, cheapest first. Revocable ones are evicted instead. */
    private List<Instance> candidates(Cluster cluster, Component component) {
        if (!component.handsOver()) {
            return List.of();
        }
        var permanent =
                Set.copyOf(clusters.history(cluster.id(), component.name()).members());
        return clusters.instances(cluster.id(), component.name()).stream()
                .filter(task -> task.goal() == Instance.Goal.RUN && task.state() != TaskState.TASK_UNREACHABLE)
                .filter(task -> task.report() != Supervisor.PINNED)
                .filter(task -> !permanent.contains(task.launch().index()))
                .filter(task -> !clusters.evictions()
                        .revocable(cluster, component, task.launch().index()))
                .sorted(CHEAPEST_FIRST)
                .toList();
    }

    private int surplus(Cluster cluster, Component component) {
        return Math.max(
                0, clusters.running(cluster, component) - component.scaling().count());
    }
}
