package io.moorage.master.discovery;

import io.moorage.api.ContainerStatus;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.PluginId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.Published;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.DiscoveryApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Lists the addresses that DNS serves besides those of services: masters, agents, and the healthy tasks of other
 * frameworks that have ports or discovery information.
 *
 * @param hostname the advertised name, used while this master is the only one
 */
public record DiscoveryRoute(Visible visible, Peers peers, String hostname) implements Feature {
    /** This plugin has its own catalog, because only it knows whether an instance is ready or about to stop. */
    private static final Optional<PluginId> SERVICES = Optional.of(new PluginId("service"));

    private static final int PORTS_MAX = 64;

    @Override
    public void mount(Routes routes) {
        routes.add(DiscoveryApi.GET_DISCOVERY, context -> Answers.rendered(context, visible, this::json));
    }

    private JsonObject json(Published published) {
        var agents = new JsonArray();
        var tasks = new JsonArray();
        var state = published.state();
        for (var agent : state.agents()) {
            agents.add(JsonObject.of(
                    "id",
                    agent.id().value(),
                    "ip",
                    agent.info().ip(),
                    "port",
                    agent.info().port()));
            for (var task : agent.tasks().values()) {
                var framework = state.decided().frameworks().get(task.key().frameworkId());
                if (framework != null
                        && !framework.plugin().equals(SERVICES)
                        && discoverable(task)
                        && !state.decided().killIntents().containsKey(task.key())) {
                    tasks.add(
                            task(task, agent).put("framework", framework.info().name()));
                }
            }
        }
        return JsonObject.of(
                "leader",
                master(peers.self()),
                "masters",
                new JsonArray(peers.members().stream().map(this::master).toList()),
                "complete",
                published.knowsAllTasks(),
                "agents",
                agents,
                "tasks",
                tasks);
    }

    private JsonObject master(MasterAddress address) {
        return JsonObject.of("host", peers.others().isEmpty() ? hostname : address.host(), "port", address.port());
    }

    private static boolean discoverable(LiveTask task) {
        return task.latest() == TaskState.TASK_RUNNING
                && task.status()
                        .flatMap(TaskStatus::healthy)
                        .orElse(task.info().healthCheck().isEmpty())
                && (task.info().discovery().isPresent() || !hostPorts(task).isEmpty());
    }

    private static List<Long> hostPorts(LiveTask task) {
        return task.info().resources().flattened().ports().ranges().stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.begin(), range.end()))
                .limit(PORTS_MAX)
                .boxed()
                .toList();
    }

    private static JsonObject task(LiveTask task, LiveAgent agent) {
        var discovery = task.info().discovery();
        var ports = discovery.stream()
                .flatMap(info -> info.ports().stream())
                .limit(PORTS_MAX)
                .map(port -> JsonObject.of(
                        "name",
                        port.name().orElse(""),
                        "protocol",
                        port.protocol().orElse("tcp,udp"),
                        "number",
                        port.number()));
        boolean ownAddress = task.info()
                .container()
                .filter(container -> !container.networks().isEmpty())
                .isPresent();
        var ip = task.status()
                .flatMap(TaskStatus::container)
                .map(ContainerStatus::ip)
                .filter(address -> ownAddress);
        return new JsonObject()
                .put("id", task.key().taskId().value())
                .put(
                        "name",
                        discovery
                                .flatMap(DiscoveryInfo::name)
                                .orElse(task.info().name()))
                .put("agentId", agent.id().value())
                .put("ip", ip.orElse(agent.info().ip()))
                .put("hostPorts", new JsonArray(hostPorts(task)))
                .put("ports", new JsonArray(ports.toList()));
    }
}
