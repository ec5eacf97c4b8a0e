package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.Constraint.Operator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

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

    /**
     * Chooses the instances beyond a count that the autoscaler set while a deployment is on hold. The working instances
     * of earlier versions go last, so that scaling does not advance the deployment.
     */
    static List<Instance> onHold(App app, List<Instance> instances, int kept) {
        if (!app.scaledOnHold()) {
            return List.of();
        }
        int surplus = instances.size() - kept;
        var first = instances.stream().filter(one -> app.matches(one) || !one.works());
        var last = instances.stream().filter(one -> !app.matches(one) && one.works());
        var chosen = new ArrayList<>(choose(first.toList(), surplus, app.definition()));
        chosen.addAll(choose(last.toList(), surplus - chosen.size(), app.definition()));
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

    /** Takes the first instance of the largest group, repeatedly. An instance's turn comes when its group has shrunk to it. */
    private static List<Instance> ofTheLargest(List<Instance> sorted, Constraint groupBy, int count) {
        record Ranked(Instance instance, int groupSize) {}
        var sizes = new HashMap<String, Integer>();
        var ranked = new ArrayDeque<Ranked>();
        for (var instance : sorted.reversed()) {
            ranked.addFirst(new Ranked(instance, sizes.merge(group(instance, groupBy), 1, Integer::sum)));
        }
        return ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::groupSize).reversed())
                .limit(count)
                .map(Ranked::instance)
                .toList();
    }

    private static String group(Instance instance, Constraint groupBy) {
        var place = instance.place();
        return groupBy.attribute().equals(AgentOffer.HOSTNAME)
                ? place.host()
                : place.attributes().getOrDefault(groupBy.attribute(), "");
    }
}
