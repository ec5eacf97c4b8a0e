package io.moorage.engines.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.engines.model.Component;
import io.moorage.workload.Turn;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.Member;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.HomeRegion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the volumes of a component with {@value #VARIABLE} from all being created on one host, if several hosts suit it. A
 * constraint in the template could not do that: it would also stop a cluster of one host, and instances whose volumes exist.
 */
final class HostSpread {
    private static final String VARIABLE = "MOORAGE_SPREAD";

    private final Clusters clusters;
    private final HomeRegion home;
    private final Map<AgentId, ClusterAgent> agents;

    HostSpread(Clusters clusters, HomeRegion home) {
        this.clusters = clusters;
        this.home = home;
        agents = clusters.agents();
    }

    /** Adds a constraint to the launches that create such volumes. One of them waits at a time, so that the next counts it. */
    List<Gang> constrain(Turn turn, Cluster cluster, List<Gang> launches) {
        var volumes = new InstanceVolumes(clusters, cluster, turn);
        var result = new ArrayList<Gang>();
        var waiting = new HashSet<String>();
        for (var gang : launches) {
            var running = new HashMap<>(gang.running());
            var members = new ArrayList<Member>();
            var spread = new HashSet<String>();
            for (var member : gang.members()) {
                var component = clusters.spec(cluster).component(member.component());
                if (applies(volumes, component, member)) {
                    spread.add(component.name());
                    running.computeIfAbsent(component.name(), name -> locations(volumes, component));
                    members.add(atMostPerHost(member, component.scaling().count() - 1));
                } else {
                    members.add(member);
                }
            }
            if (Collections.disjoint(waiting, spread)) {
                waiting.addAll(spread);
                result.add(new Gang(gang.id(), gang.priority(), members, running, gang.region()));
            }
        }
        return result;
    }

    /** The definition's own constraints between instances take precedence. */
    private boolean applies(InstanceVolumes volumes, Component component, Member member) {
        var cluster = volumes.cluster();
        return "true".equals(component.task().env().get(VARIABLE))
                && component.scaling().count() > 1
                && component.volumeMib() > 0
                && !member.spec().dependsOnPeers()
                && clusters.history(cluster.id(), component.name()).members().contains(member.index())
                && host(volumes, component, member.index()).isEmpty()
                && agents.values().stream()
                                .filter(agent -> suits(cluster, member, agent))
                                .map(ClusterAgent::hostname)
                                .distinct()
                                .limit(2)
                                .count()
                        > 1;
    }

    private boolean suits(Cluster cluster, Member member, ClusterAgent agent) {
        var spec = member.spec();
        var region = clusters.regions()
                .get(cluster.id())
                .map(ClusterRegions.Region::name)
                .or(home::name);
        return agent.state() == ClusterAgent.State.ACTIVE
                && !member.excludedAgents().containsKey(agent.id())
                && agent.hasRuntimes(spec.runtimes())
                && (spec.machines().interruptible() || !MachineAttributes.interruptible(agent.attributes()))
                && (region.isEmpty()
                        || agent.domain()
                                .map(FaultDomain::region)
                                .or(home::name)
                                .equals(region))
                && spec.constraints().stream().allMatch(constraint -> constraint.holdsFor(agent));
    }

    private List<Map<String, String>> locations(InstanceVolumes volumes, Component component) {
        return clusters.history(volumes.cluster().id(), component.name()).members().stream()
                .flatMap(index -> host(volumes, component, index).stream())
                .map(host -> Map.of(AgentOffer.HOSTNAME, host))
                .toList();
    }

    /** The master reports a named volume only after the turn that launched its first task. */
    private Optional<String> host(InstanceVolumes volumes, Component component, int index) {
        return volumes.host(component, index)
                .or(() -> clusters.instances(volumes.cluster().id(), component.name()).stream()
                        .filter(task -> task.launch().index() == index)
                        .flatMap(task -> Optional.ofNullable(agents.get(task.agentId())).stream())
                        .map(ClusterAgent::hostname)
                        .findFirst());
    }

    private static Member atMostPerHost(Member member, int max) {
        var limit = new Constraint(
                AgentOffer.HOSTNAME, Constraint.Operator.MAX_PER, Optional.of(String.valueOf(max)), true);
        return new Member(
                member.component(),
                member.index(),
                member.spec().withConstraint(limit),
                member.ports(),
                member.preferredPorts(),
                member.volumes(),
                member.excludedAgents());
    }
}
