package io.moorage.master.mesos.operator;

import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.endpoints.BuildInfo;
import io.moorage.endpoints.ClassicJson;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.RecordedTask;
import io.moorage.master.loop.Published;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.MasterFacts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bodies of Mesos' older endpoints, each of one published state. For any thread. */
final class ClassicPages {
    /** In Mesos' order; other states are not counted. */
    private static final List<TaskState> COUNTED = List.of(
            TaskState.TASK_STAGING,
            TaskState.TASK_STARTING,
            TaskState.TASK_RUNNING,
            TaskState.TASK_KILLING,
            TaskState.TASK_FINISHED,
            TaskState.TASK_KILLED,
            TaskState.TASK_FAILED,
            TaskState.TASK_LOST,
            TaskState.TASK_ERROR,
            TaskState.TASK_UNREACHABLE);

    /** By the first status as in Mesos, one without before all others; of two at once, by id. */
    private static final Comparator<RecordedTask> BY_TIME = Comparator.<RecordedTask>comparingDouble(
                    task -> task.statuses().isEmpty()
                            ? 0
                            : StatusMessages.seconds(task.statuses().getFirst().timestamp()))
            .thenComparing(task -> task.key().frameworkId().value())
            .thenComparing(task -> task.key().taskId().value());

    private final ThisMaster master;
    private final ClusterHistory clusterHistory;

    ClassicPages(ThisMaster master, ClusterHistory clusterHistory) {
        this.master = master;
        this.clusterHistory = clusterHistory;
    }

    private Cluster cluster(Published published) {
        return new Cluster(published, clusterHistory);
    }

    void state(Published published, ClassicJson out) throws IOException {
        var cluster = cluster(published);
        var agents = new AgentPages(out);
        var frameworks = new FrameworkPages(out);
        out.object(() -> {
            about(out, published);
            long active =
                    cluster.agents().stream().filter(Cluster.Agent::active).count();
            out.decimal("activated_slaves", active)
                    .decimal("deactivated_slaves", cluster.agents().size() - active)
                    .decimal("unreachable_slaves", cluster.unreachableAgents())
                    .text("cluster", master.cluster())
                    .text("leader", master.pid())
                    .object(
                            "leader_info",
                            () -> out.text("id", id(published))
                                    .text("pid", master.pid())
                                    .whole("port", master.port())
                                    .text("hostname", master.hostname()));
            if (published.sight().flags()) {
                flagsField(out);
            }
            out.list("slaves", cluster.agents(), agent -> out.object(() -> agents.summary(agent)))
                    .list("recovered_slaves", cluster.awaited(), agents::awaited)
                    .list("frameworks", cluster.frameworks(), frameworks::whole)
                    .list("completed_frameworks", cluster.completedFrameworks(), frameworks::whole)
                    .list("orphan_tasks", List.of(), nothing -> {})
                    .list("unregistered_frameworks", List.of(), nothing -> {});
        });
    }

    private void about(ClassicJson out, Published published) throws IOException {
        BuildInfo.CURRENT.write(out);
        out.time("start_time", master.started())
                .time("elected_time", master.elected().get())
                .text("id", id(published))
                .text("pid", master.pid())
                .text("hostname", master.hostname())
                .texts("capabilities", MasterFacts.CAPABILITIES);
    }

    static String id(Published published) {
        return published.epoch().map(epoch -> epoch.clusterId().value()).orElse("");
    }

    private void flagsField(ClassicJson out) throws IOException {
        out.object("flags", () -> {
            for (var flag : master.flags().entrySet()) {
                out.text(flag.getKey(), flag.getValue());
            }
        });
    }

    void summary(Published published, ClassicJson out) throws IOException {
        var cluster = cluster(published);
        var tasks = cluster.everyFramework().stream()
                .flatMap(Cluster.Framework::everyTask)
                .toList();
        var byAgent = tasks.stream()
                .collect(Collectors.groupingBy(task -> task.agentId().value()));
        var byFramework = tasks.stream()
                .collect(Collectors.groupingBy(task -> task.key().frameworkId().value()));
        var agents = new AgentPages(out);
        var frameworks = new FrameworkPages(out);
        out.object(() -> {
            out.text("hostname", master.hostname())
                    .text("cluster", master.cluster())
                    .list(
                            "slaves",
                            cluster.agents(),
                            agent -> out.object(() -> {
                                agents.summary(agent);
                                var its = byAgent.getOrDefault(agent.id(), List.of());
                                counts(out, its);
                                out.texts("framework_ids", frameworkIds(its));
                            }))
                    .list(
                            "frameworks",
                            cluster.frameworks(),
                            framework -> out.object(() -> {
                                frameworks.summary(framework);
                                var its = byFramework.getOrDefault(framework.id(), List.of());
                                counts(out, its);
                                out.texts("slave_ids", agentIds(its));
                            }));
        });
    }

    private static void counts(ClassicJson out, List<RecordedTask> tasks) throws IOException {
        var counts = new EnumMap<TaskState, Integer>(TaskState.class);
        tasks.forEach(task -> counts.merge(task.state(), 1, Integer::sum));
        for (var state : COUNTED) {
            out.whole(state.name(), counts.getOrDefault(state, 0));
        }
    }

    private static Collection<String> frameworkIds(List<RecordedTask> tasks) {
        var ids = new TreeSet<String>();
        tasks.forEach(task -> ids.add(task.key().frameworkId().value()));
        return ids;
    }

    private static Collection<String> agentIds(List<RecordedTask> tasks) {
        var ids = new TreeSet<String>();
        tasks.forEach(task -> ids.add(task.agentId().value()));
        return ids;
    }

    void agents(Published published, Query query, ClassicJson out) throws IOException {
        var cluster = cluster(published);
        var agents = new AgentPages(out);
        out.object(() -> out.list(
                        "slaves", query.page(query.only(cluster.agents(), "slave_id", Cluster.Agent::id)), agents::full)
                .list(
                        "recovered_slaves",
                        query.only(
                                cluster.awaited(),
                                "slave_id",
                                agent -> agent.id().value()),
                        agents::awaited));
    }

    void frameworks(Published published, Query query, ClassicJson out) throws IOException {
        var cluster = cluster(published);
        var frameworks = new FrameworkPages(out);
        out.object(() -> out.list(
                        "frameworks",
                        query.page(query.only(cluster.frameworks(), "framework_id", Cluster.Framework::id)),
                        frameworks::whole)
                .list(
                        "completed_frameworks",
                        query.only(cluster.completedFrameworks(), "framework_id", Cluster.Framework::id),
                        frameworks::whole)
                .list("unregistered_frameworks", List.of(), nothing -> {}));
    }

    void tasks(Published published, Query query, ClassicJson out) throws IOException {
        var id = query.parameters().get("task_id");
        var found = id == null
                ? cluster(published).everyFramework().stream().flatMap(Cluster.Framework::everyTask)
                : published.state().decided().frameworks().values().stream()
                        .flatMap(framework -> tasksWithId(published, framework, id));
        var tasks = new ArrayList<>(query.only(
                found.toList(), "framework_id", task -> task.key().frameworkId().value()));
        tasks.sort(query.ascending() ? BY_TIME : BY_TIME.reversed());
        var page = query.page().of(tasks);
        out.object(() -> out.list("tasks", page, new FrameworkPages(out)::task));
    }

    /** Visits no other active task, because clients poll for the one that they follow. */
    private Stream<RecordedTask> tasksWithId(Published published, DecidedFramework framework, String id) {
        TaskKey key;
        try {
            key = new TaskKey(framework.id(), new TaskId(id));
        } catch (IllegalArgumentException noTaskId) {
            return Stream.empty();
        }
        var state = published.state();
        var active = state.live()
                .framework(framework.id())
                .filter(any -> framework.tornDownAt().isEmpty())
                .map(live -> live.tasks().get(key.taskId()))
                .flatMap(state::agent)
                .map(agent -> agent.tasks().get(key))
                .map(clusterHistory::story);
        var past = clusterHistory.framework(framework.id());
        return Stream.concat(
                active.stream(),
                Stream.concat(past.unreachable().stream(), past.completed().stream())
                        .filter(task -> task.key().equals(key)
                                && published.sight().tasksInRole(state, framework.id(), task.role())));
    }

    void roles(Published published, ClassicJson out) throws IOException {
        out.object(() -> out.list("roles", cluster(published).roles(), role -> role(out, role)));
    }

    private static void role(ClassicJson out, Cluster.RoleStanding role) throws IOException {
        var quota = role.decided().quota();
        out.object(() -> out.text("name", role.role().value())
                .decimal("weight", role.decided().weight())
                .object(
                        "quota",
                        () -> out.text("role", role.role().value())
                                .values("guarantee", quota.guarantees())
                                .values("limit", quota.limits())
                                .values("consumed", role.totals().consumed))
                .values("resources", role.totals().allocatedOrOffered)
                .values("allocated", role.totals().allocated)
                .values("offered", role.totals().offered)
                .values("reserved", role.totals().reserved)
                .texts(
                        "frameworks",
                        role.frameworks().stream().map(id -> id.value()).toList()));
    }

    void weights(Published published, ClassicJson out) throws IOException {
        out.list(
                OperatorMessages.weighed(published.state()),
                role -> out.object(() -> out.text("role", role.role().value()).decimal("weight", role.weight())));
    }

    void quota(Published published, ClassicJson out) throws IOException {
        out.message(OperatorMessages.quota(published.state()));
    }

    void schedule(Published published, ClassicJson out) throws IOException {
        out.message(OperatorMessages.schedule(published.state()));
    }

    void maintenance(Published published, ClassicJson out) throws IOException {
        out.message(OperatorMessages.maintenance(published.state()));
    }

    void version(ClassicJson out) throws IOException {
        out.object(() -> BuildInfo.CURRENT.write(out));
    }

    void flags(ClassicJson out) throws IOException {
        out.object(() -> flagsField(out));
    }

    void metrics(Published published, ClassicJson out) throws IOException {
        out.object(() -> {
            for (var metric :
                    MetricsSnapshot.of(master, clusterHistory, published).entrySet()) {
                out.decimal(metric.getKey(), metric.getValue());
            }
        });
    }
}
