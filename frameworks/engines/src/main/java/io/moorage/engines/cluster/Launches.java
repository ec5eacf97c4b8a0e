package io.moorage.engines.cluster;

import io.moorage.engines.model.Component;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.Member;
import io.moorage.workload.launch.Evictions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the instances that a cluster lacks to the placer, singly or as the gang of its minimum. */
record Launches(Clusters clusters, Cluster cluster, InstanceVolumes volumes) {
    /** The size of a gang's tasks, which keeps their launch within the limit of one message. */
    private static final long GANG_CHARS_MAX = 4 * 1024 * 1024;

    static String minimumId(Cluster cluster) {
        return Cluster.keyPrefix(cluster.id()) + "minimum";
    }

    Gang single(Component component, int index) {
        return gang(cluster.key(component.name(), index), List.of(member(component, index)));
    }

    /** Returns the gang of the instances that always run, unless there is only one. Workers beyond its limits follow singly. */
    Optional<Gang> minimum() {
        var components = clusters.spec(cluster).components().values();
        var heads = components.stream()
                .filter(component -> !component.scaling().scalable())
                .toList();
        int room = Gang.MEMBERS_MAX - heads.size();
        long chars = GANG_CHARS_MAX - heads.stream().mapToLong(this::chars).sum();
        // In the order of the components, so that a head has its address before the tasks that are given it.
        var members = new ArrayList<Member>();
        for (var component : components) {
            var indexes = gangIndexes(component);
            if (component.scaling().scalable() && !indexes.isEmpty()) {
                long each = chars(component);
                indexes = indexes.subList(0, Math.clamp(Math.min(room, chars / each), 0, indexes.size()));
                room -= indexes.size();
                chars -= each * indexes.size();
            }
            indexes.forEach(index -> members.add(member(component, index)));
        }
        return members.size() < 2 || chars < 0 ? Optional.empty() : Optional.of(gang(minimumId(cluster), members));
    }

    /**
     * Revocable workers have no claim to resources. A worker with a volume has its place already, and one whose
     * agent is away must not keep the other replicas from starting.
     */
    private List<Integer> gangIndexes(Component component) {
        var occupied = clusters.instances(cluster.id(), component.name()).stream()
                .map(task -> task.launch().index())
                .collect(Collectors.toSet());
        return clusters.history(cluster.id(), component.name()).members().stream()
                .filter(index -> !component.revocable() && !occupied.contains(index))
                .filter(index -> !component.scaling().scalable() || !volumes.exist(component, index))
                .toList();
    }

    private long chars(Component component) {
        return clusters.spec(cluster).taskChars(component)
                + cluster.definition().toString().length();
    }

    private Gang gang(String id, List<Member> members) {
        var running = new HashMap<String, List<Map<String, String>>>();
        for (var member : members) {
            if (member.spec().dependsOnPeers()) {
                running.computeIfAbsent(
                        member.component(),
                        name -> clusters.instances(cluster.id(), name).stream()
                                .map(task -> task.launch().location())
                                .toList());
            }
        }
        return new Gang(id, 0, members, running);
    }

    private Member member(Component component, int index) {
        var key = cluster.key(component.name(), index);
        var history = clusters.history(cluster.id(), component.name());
        var excluded = new HashMap<>(PortProtection.unprotected(
                cluster, clusters.spec(cluster), component, clusters.agents().values()));
        history.setupErrors().forEach(error -> excluded.put(error.agentId(), "had a setup error"));
        return cluster.member(
                        component,
                        index,
                        component.revocable() && clusters.evictions().of(key) < Evictions.MAX,
                        volumes.isPersistent(component, index))
                .withPreferredPorts(history.ports())
                .withExcludedAgents(excluded);
    }
}
