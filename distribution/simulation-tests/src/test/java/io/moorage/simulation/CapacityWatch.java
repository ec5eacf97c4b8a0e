package io.moorage.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The service framework with a check of each batch against the capacity limits of its only app. Failures can take any
 * number of instances, so this checks decisions: none may stop an instance below the minimum or add one above the maximum.
 */
final class CapacityWatch implements SchedulerFactory {
    private final SchedulerFactory service = new ServiceSchedulerFactory();
    private final UnaryOperator<TaskStatus> bug;
    private final int min;
    private final int max;
    final List<String> violations = new ArrayList<>();
    int replacements;

    CapacityWatch(int min, int max, UnaryOperator<TaskStatus> bug) {
        this.min = min;
        this.max = max;
        this.bug = bug;
    }

    @Override
    public SchedulerDescription describe() {
        return service.describe();
    }

    @Override
    public Scheduler create(Start start) {
        var scheduler = service.create(start);
        var instances = new HashMap<String, JsonNode>();
        start.state().forEach((key, value) -> put(instances, key, value));
        return delivery -> {
            var batch = scheduler.on(
                    delivery.event() instanceof SchedulerEvent.Update update
                            ? new Delivery(
                                    delivery.now(),
                                    delivery.entropy(),
                                    new SchedulerEvent.Update(bug.apply(update.status())))
                            : delivery);
            var before = Map.copyOf(instances);
            for (var call : batch.calls()) {
                if (call instanceof SchedulerCall.Put put) {
                    put(instances, put.key(), put.value());
                } else if (call instanceof SchedulerCall.Delete delete) {
                    instances.remove(delete.key());
                }
            }
            check(before, instances);
            return batch;
        };
    }

    private void check(Map<String, JsonNode> before, Map<String, JsonNode> after) {
        long serving = after.values().stream().filter(CapacityWatch::serves).count();
        long reachable = after.values().stream()
                .filter(instance -> !instance.has("unreachableSince"))
                .count();
        after.forEach((key, instance) -> {
            var earlier = before.get(key);
            if (earlier == null && reachable > max) {
                violations.add("launched %s above the maximum: %d of %d".formatted(key, reachable, max));
            } else if (earlier != null
                    && serves(earlier)
                    && instance.get("stopping").asBoolean()
                    && !instance.has("unreachableSince")) {
                replacements++;
                if (serving < min) {
                    violations.add("stopped %s below the minimum: %d of %d".formatted(key, serving, min));
                }
            }
        });
    }

    private static boolean serves(JsonNode instance) {
        return instance.get("condition").asText().equals("RUNNING")
                && !instance.get("stopping").asBoolean()
                && !instance.has("awaitedStatuses");
    }

    private static void put(Map<String, JsonNode> instances, String key, Blob value) {
        if (key.startsWith("instance:")) {
            instances.put(key, json(value));
        }
    }

    static JsonNode json(Blob text) {
        return JsonText.parse(text.toUtf8()) instanceof Parsed.Document document ? document.node() : JsonText.object();
    }
}
