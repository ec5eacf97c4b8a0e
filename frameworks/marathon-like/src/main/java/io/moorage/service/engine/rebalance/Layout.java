package io.moorage.service.engine.rebalance;

import io.moorage.api.TaskId;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.spec.Constraint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the instances of an app are after the moves that have been planned so far. */
final class Layout {
    private final Map<TaskId, Map<String, String>> locations = new LinkedHashMap<>();
    private final Map<List<String>, Integer> sizes = new HashMap<>();
    private final List<String> groupedBy;

    Layout(AppDefinition app, List<Instance> instances) {
        groupedBy = app.spec().constraints().stream()
                .filter(constraint -> constraint.operator() == Constraint.Operator.GROUP_BY)
                .map(Constraint::attribute)
                .distinct()
                .toList();
        instances.forEach(instance -> put(instance, instance.place().location()));
    }

    /** Returns the attribute over whose values the app is spread. */
    String spreadAttribute() {
        return groupedBy.isEmpty() ? AgentOffer.ZONE : groupedBy.getFirst();
    }

    Optional<String> group(Instance instance) {
        return value(instance, spreadAttribute());
    }

    int groupSize(Optional<String> group) {
        return size(spreadAttribute(), group);
    }

    int size(String attribute, Optional<String> value) {
        return value.map(known -> sizes.get(List.of(attribute, known))).orElse(0);
    }

    /** A difference of one would only be reversed by a move. */
    boolean improves(Instance instance, Optional<String> target) {
        return target.isPresent() && groupSize(group(instance)) - groupSize(target) > 1;
    }

    /** Placement ignores a group without instances and offers, so it would let a move empty one. */
    boolean keepsGroupsEven(Instance instance, AgentOffer target) {
        return groupedBy.stream()
                .allMatch(name -> value(instance, name).equals(target.attribute(name))
                        || size(name, target.attribute(name)) < size(name, value(instance, name)));
    }

    Stream<Map<String, String>> without(Instance instance) {
        return locations.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(instance.taskId()))
                .map(Map.Entry::getValue);
    }

    void move(Instance instance, AgentOffer target) {
        put(
                instance,
                new Instance.Place(target.agentId(), target.host(), target.ip(), List.of(), target.attributes())
                        .location());
    }

    private void put(Instance instance, Map<String, String> location) {
        Optional.ofNullable(locations.put(instance.taskId(), location)).ifPresent(old -> count(old, -1));
        count(location, 1);
    }

    private void count(Map<String, String> location, int change) {
        location.forEach((name, value) -> sizes.merge(List.of(name, value), change, Integer::sum));
    }

    private Optional<String> value(Instance instance, String attribute) {
        return Optional.ofNullable(locations.get(instance.taskId())).map(location -> location.get(attribute));
    }
}
