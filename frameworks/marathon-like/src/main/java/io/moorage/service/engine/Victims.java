package io.moorage.service.engine;

import io.moorage.service.model.AppDefinition;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.Constraint.Operator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses who goes first: those that do not work; of the largest group, if the app is spread over groups; those that came least far; then by age. */
final class Victims {
    private Victims() {}

    static List<Instance> choose(Collection<Instance> instances, int count, AppDefinition app) {
        if (count <= 0) {
            return List.of();
        }
        var chosen = new ArrayList<>(
                among(instances.stream().filter(one -> !one.works()).toList(), count, app));
        chosen.addAll(among(instances.stream().filter(Instance::works).toList(), count - chosen.size(), app));
        return chosen;
    }

    private static List<Instance> among(List<Instance> instances, int count, AppDefinition app) {
        var byAge = Comparator.comparing(Instance::stagedAt);
        var order = Comparator.comparing(Instance::condition)
                .thenComparing(
                        switch (app.lifecycle().killSelection()) {
                            case YOUNGEST_FIRST -> byAge.reversed();
                            case OLDEST_FIRST -> byAge;
                        })
                .thenComparing(instance -> instance.taskId().value());
        var sorted = instances.stream().sorted(order).toList();
        return app.spec().constraints().stream()
                .filter(constraint -> constraint.operator() == Operator.GROUP_BY)
                .findFirst()
                .map(groupBy -> ofTheLargest(sorted, groupBy, count))
                .orElseGet(() -> sorted.stream().limit(Math.max(0, count)).toList());
    }

    private static List<Instance> ofTheLargest(List<Instance> sorted, Constraint groupBy, int count) {
        var left = new ArrayList<>(sorted);
        var chosen = new ArrayList<Instance>();
        while (chosen.size() < count && !left.isEmpty()) {
            var sizes = left.stream().collect(Collectors.groupingBy(one -> group(one, groupBy), Collectors.counting()));
            var largest = Collections.max(sizes.values());
            var next = left.stream()
                    .filter(one -> largest.equals(sizes.get(group(one, groupBy))))
                    .findFirst()
                    .orElseThrow();
            left.remove(next);
            chosen.add(next);
        }
        return chosen;
    }

    private static String group(Instance instance, Constraint groupBy) {
        var place = instance.place();
        return groupBy.attribute().equals(AgentOffer.HOSTNAME)
                ? place.host()
                : place.attributes().getOrDefault(groupBy.attribute(), "");
    }
}
