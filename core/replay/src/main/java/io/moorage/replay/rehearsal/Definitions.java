package io.moorage.replay.rehearsal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.protocol.RightSize;
import io.moorage.replay.history.PastTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the jobs and services of a replay request. */
final class Definitions {
    private static final double CPUS_MIN = 0.001;

    private final Scenario scenario;
    private final Map<List<?>, List<PastTask>> alike = new HashMap<>();
    private final Map<List<?>, Map<String, Double>> sizes = new HashMap<>();

    Definitions(Scenario scenario) {
        this.scenario = scenario;
        if (scenario.rightSized) {
            scenario.history
                    .tasks()
                    .forEach(task -> alike.computeIfAbsent(key(task), first -> new ArrayList<>())
                            .add(task));
        }
    }

    private static List<?> key(PastTask task) {
        return List.of(task.kind(), task.role(), task.workload(), task.resources());
    }

    Map<String, Double> resources(Job job) {
        return scenario.rightSized
                ? sizes.computeIfAbsent(key(job.first()), key -> rightSize(Objects.requireNonNull(alike.get(key))))
                : job.first().resources();
    }

    private static Map<String, Double> rightSize(List<PastTask> tasks) {
        var resources = new TreeMap<>(tasks.getFirst().resources());
        double measured = tasks.stream()
                .filter(task -> task.use().isPresent())
                .mapToDouble(PastTask::seconds)
                .sum();
        if (RightSize.isKnown(
                measured,
                measured / tasks.stream().mapToDouble(PastTask::seconds).sum())) {
            resources.computeIfPresent(
                    Resources.CPUS,
                    (name, request) -> RightSize.cpus(
                            request, peak(tasks, PastTask.Use::cpus).orElse(request)));
            resources.computeIfPresent(
                    Resources.MEM,
                    (name, request) -> RightSize.mem(
                            request, peak(tasks, PastTask.Use::mem).orElse(request)));
        }
        return resources;
    }

    private static OptionalDouble peak(List<PastTask> tasks, Function<PastTask.Use, List<Double>> amounts) {
        return tasks.stream()
                .flatMap(task -> task.use().stream())
                .map(amounts)
                .flatMap(List::stream)
                .mapToDouble(Double::doubleValue)
                .max();
    }

    /** Returns the fields that jobs and services share. */
    ObjectNode write(String id, Job job) {
        var task = job.first();
        var json = JsonNodeFactory.instance.objectNode().put("id", id).put("role", task.role());
        json.put(Resources.CPUS, CPUS_MIN).put(Resources.MEM, 0);
        resources(job).forEach((name, amount) -> {
            if (amount > 0) {
                (name.matches("cpus|mem|disk|gpus") ? json : json.withObjectProperty("resources")).put(name, amount);
            }
        });
        for (var constraint : task.constraints()) {
            if (!isOnDomain(constraint)) {
                Stream.of(constraint.split(":", 3))
                        .forEach(json.withArrayProperty("constraints").addArray()::add);
            }
        }
        if (job.tasks.stream().anyMatch(one -> one.allTerms().interruptible().orElse(false))) {
            json.put("interruptible", true);
        }
        return json;
    }

    /** The history does not have the agents' fault domains. */
    static boolean isOnDomain(String constraint) {
        return constraint.startsWith("@region:") || constraint.startsWith("@zone:");
    }
}
