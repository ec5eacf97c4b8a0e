package io.moorage.engine.volumes;

import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.VolumeMount;
import io.moorage.api.demand.Groups;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The placement rules of a workload that depend on where its other tasks run. As for a launch, an agent needs each attribute. */
final class SiblingRules {
    private final VolumeMount.Placement placement;
    private final Map<String, Groups> byAttribute = new HashMap<>();

    /** @param candidates the agents that could take the task */
    SiblingRules(VolumeMount.Placement placement, List<AgentInfo> siblings, List<AgentInfo> candidates) {
        this.placement = placement;
        attributes(placement).forEach(attribute -> {
            var groups = new Groups(values(candidates, attribute).collect(Collectors.toSet()), siblings.size() + 1);
            values(siblings, attribute).forEach(groups::add);
            byAttribute.put(attribute, groups);
        });
    }

    /** Returns the attributes that the rules compare. */
    static Stream<String> attributes(VolumeMount.Placement placement) {
        var rules = placement.rules();
        return Stream.of(
                        placement.distinct(),
                        rules.perValueMax().keySet(),
                        rules.same(),
                        rules.balanced().keySet())
                .flatMap(Collection::stream)
                .distinct();
    }

    boolean allow(AgentInfo agent) {
        return byAttribute.entrySet().stream()
                .allMatch(entry -> value(agent, entry.getKey())
                        .filter(value -> allow(entry.getKey(), value, entry.getValue()))
                        .isPresent());
    }

    private boolean allow(String attribute, String value, Groups groups) {
        var rules = placement.rules();
        int size = groups.size(value);
        var count = rules.balanced().get(attribute);
        return (size == 0 || !placement.distinct().contains(attribute))
                && size < rules.perValueMax().getOrDefault(attribute, Integer.MAX_VALUE)
                && (size == groups.tasks() || !rules.same().contains(attribute))
                && (count == null || groups.mayGrow(value, count == 0 ? Optional.empty() : Optional.of(count)));
    }

    private static Stream<String> values(List<AgentInfo> agents, String attribute) {
        return agents.stream().flatMap(agent -> value(agent, attribute).stream());
    }

    private static Optional<String> value(AgentInfo agent, String attribute) {
        return switch (attribute) {
            case "hostname", "@hostname" -> Optional.of(agent.hostname());
            case "@region" -> agent.domain().map(FaultDomain::region);
            case "@zone" -> agent.domain().map(FaultDomain::zone);
            default -> Optional.ofNullable(agent.attributes().get(attribute)).map(String::valueOf);
        };
    }
}
