package io.moorage.replay.rehearsal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.protocol.RightSize;
import io.moorage.replay.cluster.Workloads;
import io.moorage.replay.history.History;
import io.moorage.replay.history.PastTask;
import io.moorage.workload.format.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the jobs, services and pools of a replay request. */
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

    /** Adds the fields that jobs and services share. */
    ObjectNode write(ObjectNode json, Job job) {
        var task = job.first();
        json.put("role", task.role()).put(Resources.CPUS, CPUS_MIN).put(Resources.MEM, Units.size(0));
        resources(job).forEach((name, amount) -> {
            if (amount > 0) {
                putResource(json, name, amount);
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

    /** Returns the definition of a recorded pool, whose machines may take any time to boot. */
    static ObjectNode pool(History.Pool pool, String provider) {
        var json = Workloads.begin("pool", pool.id())
                .put("provider", provider)
                .put("max", pool.max())
                .put("joinTimeout", "1d");
        pool.min().ifPresent(min -> json.put("min", min));
        pool.idleSeconds().ifPresent(seconds -> json.put("idle", Units.seconds(seconds)));
        pool.budgetPerHour().ifPresent(budget -> json.put("budgetPerHour", budget));
        pool.attributes().ifPresent(attributes -> attributes.forEach(json.putObject("attributes")::put));
        for (var type : pool.types()) {
            var entry = json.withObjectProperty("types")
                    .putObject(type.name())
                    .put("pricePerHour", type.pricePerHour())
                    .put("interruptible", type.interruptible().orElse(false));
            type.resources().forEach((name, amount) -> putResource(entry, name, amount));
        }
        return json;
    }

    private static void putResource(ObjectNode json, String name, double amount) {
        switch (name) {
            case Resources.MEM, Resources.DISK -> json.put(name, Units.size(amount));
            case Resources.CPUS, Resources.GPUS -> json.put(name, amount);
            default -> json.withObjectProperty("resources").put(name, amount);
        }
    }

    /** The history does not have the agents' fault domains. */
    static boolean isOnDomain(String constraint) {
        return constraint.startsWith("@region:") || constraint.startsWith("@zone:");
    }
}
