package io.moorage.master.discovery;

import io.moorage.api.ContainerStatus;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.TenantWorkloads;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.master.loop.Published;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.DiscoveryApi;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Lists the addresses that DNS serves besides those of services: masters, agents, and the healthy tasks of other
 * frameworks that have ports or discovery information.
 *
 * @param hostname the advertised name, used while this master is the only one
 */
public record DiscoveryRoute(Peers peers, String hostname) implements Feature {
    private static final int PORTS_MAX = 64;

    @Override
    public void mount(Routes routes) {
        routes.read(
                DiscoveryApi.GET_DISCOVERY,
                call -> addresses(
                        call.published().seenBy(call.sight()),
                        call.master().authority().rules().current().launchPolicy()));
    }

    private DiscoveryApi.Discovery addresses(Published published, LaunchPolicy policy) {
        var agents = new ArrayList<DiscoveryApi.DiscoveredAgent>();
        var tasks = new ArrayList<DiscoveryApi.DiscoveredTask>();
        var state = published.state();
        for (var agent : state.agents()) {
            var info = agent.info();
            agents.add(new DiscoveryApi.DiscoveredAgent(agent.id().value(), info.ip(), info.port()));
            for (var task : agent.tasks().values()) {
                var framework = state.decided().frameworks().get(task.key().frameworkId());
                // Only the catalog's plugin knows whether its instances are ready or about to stop.
                if (framework != null
                        && framework.traits().catalog().isEmpty()
                        && discoverable(task)
                        && (framework.plugin().isEmpty() || !isNamedByPath(task.info()))
                        && !isPrivate(task.role(), task.info(), policy)
                        && !state.decided().killIntents().containsKey(task.key())) {
                    tasks.add(task(task, agent, framework.info().name()));
                }
            }
        }
        var masters = peers.members().stream().map(this::master).toList();
        return new DiscoveryApi.Discovery(master(peers.self()), masters, published.knowsAllTasks(), agents, tasks);
    }

    private DiscoveryApi.HostAndPort master(MasterAddress address) {
        return new DiscoveryApi.HostAndPort(peers.others().isEmpty() ? hostname : address.host(), address.port());
    }

    private static boolean discoverable(LiveTask task) {
        return task.latest() == TaskState.TASK_RUNNING
                && task.status()
                        .flatMap(TaskStatus::healthy)
                        .orElse(task.info().healthCheck().isEmpty())
                && (task.info().discovery().isPresent() || !hostPorts(task).isEmpty());
    }

    /** Mesos-DNS drops slashes, so the workload {@code a/b} would take the name of {@code ab}. */
    static boolean isNamedByPath(TaskInfo task) {
        return task.discovery().flatMap(DiscoveryInfo::name).orElse(task.name()).contains("/");
    }

    /** DNS has no authentication, so a tenant's task must ask to be shown. */
    static boolean isPrivate(Role role, TaskInfo task, LaunchPolicy policy) {
        return TenantWorkloads.includes(policy, role, task)
                && task.discovery()
                        .filter(info -> info.visibility() == DiscoveryInfo.Visibility.EXTERNAL)
                        .isEmpty();
    }

    private static List<Long> hostPorts(LiveTask task) {
        return task.info().resources().flattened().ports().ranges().stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.begin(), range.end()))
                .limit(PORTS_MAX)
                .boxed()
                .toList();
    }

    private static DiscoveryApi.DiscoveredTask task(LiveTask task, LiveAgent agent, String framework) {
        var discovery = task.info().discovery();
        var ports = discovery.stream()
                .flatMap(info -> info.ports().stream())
                .limit(PORTS_MAX)
                .map(port -> new DiscoveryApi.DiscoveredPort(
                        port.name().orElse(""), port.protocol().orElse("tcp,udp"), port.number()));
        boolean ownAddress = task.info()
                .container()
                .filter(container -> !container.networks().isEmpty())
                .isPresent();
        var ip = task.status()
                .flatMap(TaskStatus::container)
                .map(ContainerStatus::ip)
                .filter(address -> ownAddress);
        return new DiscoveryApi.DiscoveredTask(
                task.key().taskId().value(),
                discovery.flatMap(DiscoveryInfo::name).orElse(task.info().name()),
                agent.id().value(),
                ip.orElse(agent.info().ip()),
                hostPorts(task),
                ports.toList(),
                framework);
    }
}
