package io.moorage.engines.cluster;

import io.moorage.engines.cluster.Instance.Goal;
import io.moorage.engines.model.Component;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/**
 * Replaces the workers that have earlier settings, a quarter at a time. It stores nothing, so a failover or another change
 * continues from the tasks that exist. Settings with which no worker becomes ready cost only the first quarter.
 */
record RollingUpdate(Stops stops, TaskFactory factory) {
    private static final int PARTS = 4;

    /** Stops the next outdated workers, once the replacements of the previous ones are ready. */
    void advance(List<Integer> members) {
        var component = factory.component();
        var tasks = stops.clusters().instances(stops.cluster().id(), component.name());
        var outdated = tasks.stream().filter(factory.earlierSettings()).toList();
        if (outdated.isEmpty()) {
            return;
        }
        var running = outdated.stream().filter(task -> task.goal() == Goal.RUN).toList();
        if (!stops.hasHeads(component)) {
            running.forEach(stops::stop);
            return;
        }
        running.stream().filter(task -> !task.ready()).forEach(stops::stop);
        if (isFailing(component)) {
            return;
        }
        // Workers with volumes hold replicas, of which only one may be away.
        int atOnce = component.volumeMib() > 0
                ? 1
                : Math.max(1, Math.max(members.size(), stops.clusters().running(stops.cluster(), component)) / PARTS);
        int away = Math.max(outdated.size() - running.size(), notReady(tasks, members));
        running.stream()
                .filter(Instance::ready)
                .sorted(Comparator.comparing(Instance::pinned)
                        .thenComparing(task -> !task.idle())
                        .thenComparingInt(task -> task.launch().index()))
                .limit(Math.max(0, atOnce - away))
                .forEach(task -> replace(task, component));
    }

    /** An added worker that fails leaves no gap among the members, so only its failure shows that the settings are bad. */
    private boolean isFailing(Component component) {
        var history = stops.clusters().history(stops.cluster().id(), component.name());
        return history.failure().isPresent() && !history.readyDigest().equals(component.digest());
    }

    private static int notReady(List<Instance> tasks, List<Integer> members) {
        var indexes = new HashSet<>(members);
        tasks.stream()
                .filter(task -> task.goal() == Goal.RUN)
                .forEach(task -> indexes.add(task.launch().index()));
        tasks.stream()
                .filter(Instance::ready)
                .forEach(task -> indexes.remove(task.launch().index()));
        return indexes.size();
    }

    /** The data on a volume stays for the next task, so it need not move. */
    private void replace(Instance task, Component component) {
        if (component.isMovableWorker()) {
            stops.handOver(task, component);
        } else {
            stops.stop(task);
        }
    }
}
