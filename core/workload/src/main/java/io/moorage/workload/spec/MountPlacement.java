package io.moorage.workload.spec;

import io.moorage.api.AgentId;
import io.moorage.api.OfferConstraints;
import io.moorage.api.VolumeMount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Translates a task's placement rules for the master, which obeys them when it moves the task's volumes. */
final class MountPlacement {
    private MountPlacement() {}

    static VolumeMount.Placement of(String workload, TaskSpec spec, Collection<AgentId> excluded) {
        var distinct = new ArrayList<String>();
        var perValueMax = new TreeMap<String, Integer>();
        var same = new ArrayList<String>();
        var balanced = new TreeMap<String, Integer>();
        for (var constraint :
                spec.constraints().stream().filter(Constraint::dependsOnPeers).toList()) {
            var attribute = constraint.attribute();
            int number = constraint.operator() == Constraint.Operator.UNIQUE
                    ? 1
                    : constraint.value().map(Integer::valueOf).orElse(0);
            if (constraint.operator() == Constraint.Operator.CLUSTER) {
                same.add(attribute);
            } else if (constraint.operator() == Constraint.Operator.GROUP_BY) {
                balanced.put(attribute, number);
            } else if (number == 1) {
                distinct.add(attribute);
            } else {
                perValueMax.merge(attribute, number, Math::min);
            }
        }
        var required = new AgentConditions(spec, 1, List.of()).required();
        return new VolumeMount.Placement(
                workload,
                required.isEmpty()
                        ? OfferConstraints.NONE
                        : new OfferConstraints(List.of(new OfferConstraints.Group(required))),
                distinct,
                Optional.of(new VolumeMount.Rules(List.of(), perValueMax, same, balanced).excluding(excluded)));
    }
}
