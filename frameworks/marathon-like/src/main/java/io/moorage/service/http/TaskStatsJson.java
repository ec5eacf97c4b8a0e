package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The task counts of an app, and its {@code taskStats}. */
final class TaskStatsJson {
    private TaskStatsJson() {}

    static void write(ObjectNode json, App app, List<Instance> instances, Instant now) {
        var groups = new LinkedHashMap<String, Predicate<Instance>>();
        groups.put("startedAfterLastScaling", instance -> !instance.version().isBefore(app.lastScalingAt()));
        groups.put("withLatestConfig", app::matches);
        groups.put("withOutdatedConfig", instance -> !app.matches(instance));
        groups.put("totalSummary", instance -> true);
        groups.forEach((name, filter) -> {
            var members = instances.stream().filter(filter).toList();
            if (!members.isEmpty()) {
                var stats = json.putObject(name).putObject("stats");
                counts(
                        members,
                        (state, count) ->
                                stats.withObjectProperty("counts").put(state.toLowerCase(Locale.ROOT), count));
                lifeTime(stats, members, now);
            }
        });
    }

    /** Reports the counts named Staged, Running, Healthy and Unhealthy. */
    static void counts(List<Instance> instances, BiConsumer<String, Long> count) {
        count.accept(
                "Staged",
                instances.stream().filter(i -> !i.running() && !i.unreachable()).count());
        count.accept("Running", instances.stream().filter(Instance::running).count());
        count.accept("Healthy", healthy(instances, true));
        count.accept("Unhealthy", healthy(instances, false));
    }

    private static long healthy(List<Instance> instances, boolean wanted) {
        return instances.stream()
                .filter(i -> i.running() && i.checked() && i.healthy().equals(Optional.of(wanted)))
                .count();
    }

    private static void lifeTime(ObjectNode stats, List<Instance> instances, Instant now) {
        var seconds = instances.stream()
                .flatMap(instance -> instance.startedAt().stream())
                .mapToDouble(start -> Math.max(0, Duration.between(start, now).toMillis()) / 1000.0)
                .sorted()
                .toArray();
        Arrays.stream(seconds)
                .average()
                .ifPresent(average -> stats.putObject("lifeTime")
                        .put("averageSeconds", average)
                        .put("medianSeconds", seconds[seconds.length / 2]));
    }
}
