package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.VolumeRequest;
import io.moorage.workload.volume.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One task of a gang.
 *
 * @param component the name of a set of members, such as {@code worker}, that share their sizes and constraints;
 *     constraints such as UNIQUE apply within it
 * @param index the member's number in its component
 * @param ports the number of host ports to assign
 * @param excludedAgents the agents that the member must not use, each with a reason that completes "agent 'ID' ..."
 */
@Stable
public record Member(
        String component,
        int index,
        TaskSpec spec,
        int ports,
        List<Integer> preferredPorts,
        @Experimental Optional<VolumeRequest> volumes,
        Map<AgentId, String> excludedAgents) {
    public Member {
        preferredPorts = List.copyOf(preferredPorts);
        excludedAgents = Map.copyOf(excludedAgents);
    }

    public Member(String component, int index, TaskSpec spec, int ports) {
        this(component, index, spec, ports, List.of(), Optional.empty(), Map.of());
    }

    /** Returns a copy that is bound to volumes, whose key is {@code WORKLOAD/COMPONENT-INDEX}. */
    public Member withVolumes(String workload, List<VolumeSpec> wanted) {
        return new Member(
                component,
                index,
                spec,
                ports,
                preferredPorts,
                wanted.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new VolumeRequest(workload + "/" + name(), spec.claim(), wanted, false)),
                excludedAgents);
    }

    /** Returns a copy that gets these ports, such as those of its previous task, if all are free on its agent. */
    public Member withPreferredPorts(List<Integer> preferred) {
        return new Member(component, index, spec, ports, preferred, volumes, excludedAgents);
    }

    /** Returns a copy that is not placed on these agents. */
    public Member withExcludedAgents(Map<AgentId, String> reasons) {
        return new Member(component, index, spec, ports, preferredPorts, volumes, reasons);
    }

    /** Returns {@code COMPONENT-INDEX}. */
    public String name() {
        return component + "-" + index;
    }
}
