package io.moorage.master.mesos.operator;

import static io.moorage.master.mesos.operator.OperatorMessages.bare;
import static io.moorage.wire.Message.newMessage;
import static io.moorage.wire.StatusMessages.id;

import io.moorage.api.FrameworkId;
import io.moorage.api.OperationStatus;
import io.moorage.api.Resources;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.RecordedTask;
import io.moorage.master.loop.Published;
import io.moorage.wire.ExecutorMessages;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What the reading calls of Mesos' operator API answer, each of one published state. For any thread. */
final class OperatorAnswers {
    private static final Set<String> READING = Set.of(
            "GET_STATE",
            "GET_AGENTS",
            "GET_FRAMEWORKS",
            "GET_EXECUTORS",
            "GET_OPERATIONS",
            "GET_TASKS",
            "GET_ROLES",
            "GET_WEIGHTS",
            "GET_MASTER",
            "GET_MAINTENANCE_STATUS",
            "GET_MAINTENANCE_SCHEDULE",
            "GET_QUOTA");

    private final ThisMaster master;
    private final Published published;
    private final Cluster cluster;

    private OperatorAnswers(ThisMaster master, ClusterHistory clusterHistory, Published published) {
        this.master = master;

        this.published = published;
        this.cluster = new Cluster(published, clusterHistory);
    }

    static boolean has(String call) {
        return READING.contains(call);
    }

    /** The answer to a call that {@link #has} it. */
    static Message to(String call, ThisMaster master, ClusterHistory clusterHistory, Published published) {
        var answers = new OperatorAnswers(master, clusterHistory, published);
        Message answer = switch (call) {
            case "GET_STATE" -> answers.state();
            case "GET_AGENTS" -> answers.agents();
            case "GET_FRAMEWORKS" -> answers.frameworks();
            case "GET_EXECUTORS" -> answers.executors();
            case "GET_OPERATIONS" -> answers.operations();
            case "GET_TASKS" -> answers.tasks();
            case "GET_ROLES" -> answers.roles();
            case "GET_WEIGHTS" -> answers.weights().orElse(null);
            case "GET_MASTER" -> answers.master();
            case "GET_MAINTENANCE_STATUS" ->
                newMessage("master.Response.GetMaintenanceStatus")
                        .set("status", OperatorMessages.maintenance(published.state()))
                        .build();
            case "GET_MAINTENANCE_SCHEDULE" ->
                newMessage("master.Response.GetMaintenanceSchedule")
                        .set("schedule", OperatorMessages.schedule(published.state()))
                        .build();
            case "GET_QUOTA" ->
                newMessage("master.Response.GetQuota")
                        .set("status", OperatorMessages.quota(published.state()))
                        .build();
            default -> throw new IllegalArgumentException("'%s' is not a read-only call.".formatted(call));
        };
        return newMessage("master.Response")
                .set("type", call)
                .set(call.toLowerCase(Locale.ROOT), Optional.ofNullable(answer))
                .build();
    }

    /** The first event of a stream. */
    static Message subscribed(ThisMaster master, ClusterHistory clusterHistory, Published published) {
        return newMessage("master.Event")
                .set("type", "SUBSCRIBED")
                .set(
                        "subscribed",
                        newMessage("master.Event.Subscribed")
                                .set("get_state", new OperatorAnswers(master, clusterHistory, published).state())
                                .set("heartbeat_interval_seconds", OperatorStreams.HEARTBEAT_SECONDS)
                                .build())
                .build();
    }

    private Message state() {
        return newMessage("master.Response.GetState")
                .set("get_tasks", tasks())
                .set("get_executors", executors())
                .set("get_frameworks", frameworks())
                .set("get_agents", agents())
                .build();
    }

    private Message agents() {
        return newMessage("master.Response.GetAgents")
                .set(
                        "agents",
                        cluster.agents().stream().map(ClusterMessages::agent).toList())
                .set(
                        "recovered_agents",
                        cluster.awaited().stream().map(OperatorAnswers::awaited).toList())
                .build();
    }

    private static Message awaited(AdmittedAgent agent) {
        return newMessage("AgentInfo")
                .set("hostname", agent.hostname())
                .set(
                        "resources",
                        ResourceMessages.write(agent.resources(), new ResourceMessages.Form(Optional.empty(), true)))
                .set("id", id("AgentID", agent.id()))
                .build();
    }

    private Message frameworks() {
        return newMessage("master.Response.GetFrameworks")
                .set(
                        "frameworks",
                        cluster.frameworks().stream()
                                .map(framework -> ClusterMessages.framework(published.state(), framework))
                                .toList())
                .set(
                        "completed_frameworks",
                        cluster.completedFrameworks().stream()
                                .map(framework -> ClusterMessages.framework(published.state(), framework))
                                .toList())
                .build();
    }

    private Message executors() {
        return newMessage("master.Response.GetExecutors")
                .set(
                        "executors",
                        Cluster.executors(cluster.state())
                                .map(OperatorAnswers::executor)
                                .toList())
                .build();
    }

    private static Message executor(Cluster.PlacedExecutor placed) {
        var executor = placed.executor();
        var form = new ResourceMessages.Form(Optional.of(executor.role()), true);
        return newMessage("master.Response.GetExecutors.Executor")
                .set(
                        "executor_info",
                        ExecutorMessages.summary(executor.frameworkId(), executor.info(), form)
                                .build())
                .set("agent_id", StatusMessages.id("AgentID", placed.agentId()))
                .build();
    }

    /** Those that are done and that their frameworks have not acknowledged; of what kind they were is not known any more. */
    private Message operations() {
        return newMessage("master.Response.GetOperations")
                .set(
                        "operations",
                        cluster.frameworks().stream()
                                .map(Cluster.Framework::decided)
                                .flatMap(framework -> framework.operations().stream()
                                        .map(operation -> operation(framework.id(), operation.status())))
                                .toList())
                .build();
    }

    private static Message operation(FrameworkId frameworkId, OperationStatus status) {
        var told = StatusMessages.write(status);
        return newMessage("Operation")
                .set("framework_id", id("FrameworkID", frameworkId))
                .set("agent_id", status.agentId().map(agent -> id("AgentID", agent)))
                .set(
                        "info",
                        newMessage("Offer.Operation")
                                .set("type", "UNKNOWN")
                                .set("id", id("OperationID", status.operationId()))
                                .build())
                .set("latest_status", told)
                .set("statuses", List.of(told))
                .set("uuid", status.uuid().map(StatusMessages::wrapped))
                .build();
    }

    private Message tasks() {
        return newMessage("master.Response.GetTasks")
                .set("tasks", tasks(Cluster.Framework::present))
                .set("unreachable_tasks", tasks(Cluster.Framework::unreachable))
                .set("completed_tasks", tasks(Cluster.Framework::completed))
                .build();
    }

    private List<Message> tasks(Function<Cluster.Framework, List<RecordedTask>> which) {
        return cluster.everyFramework().stream()
                .flatMap(framework -> which.apply(framework).stream())
                .map(ClusterMessages::task)
                .toList();
    }

    private Message roles() {
        return newMessage("master.Response.GetRoles")
                .set(
                        "roles",
                        cluster.roles().stream()
                                .map(role -> newMessage("Role")
                                        .set("name", role.role().value())
                                        .set("weight", role.decided().weight())
                                        .set(
                                                "frameworks",
                                                role.frameworks().stream()
                                                        .map(framework -> id("FrameworkID", framework))
                                                        .toList())
                                        .set(
                                                "resources",
                                                bare(Resources.of(
                                                        RoleTotals.withoutPorts(role.totals().allocatedOrOffered))))
                                        .build())
                                .toList())
                .build();
    }

    private Optional<Message> weights() {
        var weights = OperatorMessages.weighed(published.state()).stream()
                .map(role -> newMessage("WeightInfo")
                        .set("weight", role.weight())
                        .set("role", role.role().value())
                        .build())
                .toList();
        return weights.isEmpty()
                ? Optional.empty()
                : Optional.of(newMessage("master.Response.GetWeights")
                        .set("weight_infos", weights)
                        .build());
    }

    private Message master() {
        return newMessage("master.Response.GetMaster")
                .set("master_info", master.info(ClassicPages.id(published)))
                .set("start_time", StatusMessages.seconds(master.started()))
                .set("elected_time", StatusMessages.seconds(master.elected().get()))
                .build();
    }
}
