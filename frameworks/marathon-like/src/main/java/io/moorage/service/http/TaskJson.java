package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.HealthResultJson;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.volume.VolumeBinding;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Tasks as Marathon answered them. */
public final class TaskJson {
    private TaskJson() {}

    static ObjectNode task(Instance instance, App app) {
        return task(instance, Optional.of(app));
    }

    static ObjectNode task(Instance instance, Optional<App> app) {
        var json = JsonText.object();
        json.put("id", instance.taskId().value());
        json.put("appId", instance.appId().value());
        json.put("host", instance.place().host());
        addresses(json, instance);
        var servicePorts = json.putArray("servicePorts");
        app.map(a -> a.definition().networking().servicePorts())
                .orElse(List.of())
                .forEach(servicePorts::add);
        json.put("slaveId", instance.place().agentId().value());
        json.put("state", state(instance));
        json.put("stagedAt", Timestamps.print(instance.stagedAt()));
        instance.startedAt().ifPresent(at -> json.put("startedAt", Timestamps.print(at)));
        json.put("version", Timestamps.print(instance.version()));
        instance.place().region().ifPresent(region -> json.put("region", region));
        instance.place().zone().ifPresent(zone -> json.put("zone", zone));
        var local = json.putArray("localVolumes");
        instance.details().bindingId().ifPresent(id -> app.ifPresent(owner -> localVolumes(local, id, owner)));
        if (instance.checked()) {
            healthResults(json.putArray("healthCheckResults"), instance, app);
        }
        instance.details().checkResult().ifPresent(result -> json.set("checkResult", result));
        return json;
    }

    private static void healthResults(ArrayNode json, Instance instance, Optional<App> app) {
        for (var result : instance.details().healthResults()) {
            HealthResultJson.write(json.addObject().put("instanceId", instance.id()), result);
        }
        if (json.isEmpty()) {
            // Custom executors report one verdict, but load balancers expect a result per check.
            int checks = Math.max(
                    1, app.map(a -> a.definition().healthChecks().size()).orElse(1));
            instance.healthy()
                    .ifPresent(alive -> json.addAll(Collections.nCopies(
                            checks, JsonText.object().put("alive", alive).put("instanceId", instance.id()))));
        }
    }

    private static void localVolumes(ArrayNode json, String bindingId, App app) {
        var volumes = app.definition().options().persistentVolumes();
        for (int i = 0; i < volumes.size(); i++) {
            json.addObject()
                    .put("runSpecId", app.id().value())
                    .put("containerPath", volumes.get(i).containerPath())
                    .put("uuid", bindingId)
                    .put("persistenceId", VolumeBinding.persistenceId(bindingId, i));
        }
    }

    static String state(Instance instance) {
        return instance.state().name();
    }

    public static void addresses(ObjectNode json, Instance instance) {
        json.putArray("ipAddresses")
                .addObject()
                .put("ipAddress", instance.place().ip())
                .put("protocol", "IPv4");
        instance.place().ports().forEach(json.putArray("ports")::add);
    }
}
