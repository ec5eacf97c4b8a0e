package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.spec.MachineChoice;
import java.util.Optional;

/** The normalizer of pods, which removes unknown fields and fills in Marathon's defaults. */
final class PodSchema {
    private static final int ENTRIES_MAX = 1024;

    private static final String CHECK = """
            "http": {"endpoint": null, "path": null, "scheme": "HTTP"}, "tcp": {"endpoint": null},
            "exec": {"command": {"shell": null, "argv": null}},
            "intervalSeconds": 60, "timeoutSeconds": 20, "delaySeconds": 15
            """;

    /** A value is the default, null accepts anything, and '!' marks an object that is created if it is absent. */
    private static final JsonNode POD = ((Parsed.Document) JsonText.parse("""
            {"id": null, "role": null, "user": null, "labels": null, "environment": null, "secrets": null,
             "containers": [{
               "name": null, "kind": null, "user": null, "labels": null, "environment": null,
               "tty": null, "files": null, "linuxInfo": null,
               "exec": {"command": {"shell": null, "argv": null}, "overrideEntrypoint": null},
               "resources!": {"cpus": 1, "mem": 128, "disk": 0, "gpus": 0},
               "resourceLimits": {"cpus": null, "mem": null},
               "endpoints": [{"name": null, "containerPort": null, "hostPort": null, "protocol": null,
                              "labels": null, "networkNames": null}],
               "image": {"kind": "DOCKER", "id": null, "forcePull": null, "pullConfig": {"secret": null}},
               "healthCheck": {%1$s, "gracePeriodSeconds": 300, "maxConsecutiveFailures": 3},
               "check": {%1$s},
               "volumeMounts": [{"name": null, "mountPath": null, "readOnly": null}],
               "artifacts": [{"uri": null, "extract": true, "executable": false, "cache": false, "destPath": null}],
               "lifecycle": {"killGracePeriodSeconds": null}}],
             "volumes": [{"name": null, "host": null, "secret": null, "persistent": null}],
             "networks": [{"name": null, "mode": "container", "labels": null}],
             "scaling!": {"kind": "fixed", "instances": 1},
             "scheduling!": {
               "backoff!": {"backoff": 1, "backoffFactor": 1.15, "maxLaunchDelay": 300},
               "placement": {"constraints": [{"fieldName": null, "operator": null, "value": null}],
                             "acceptedResourceRoles": null},
               "upgrade": null, "killSelection": "YOUNGEST_FIRST", "unreachableStrategy": null},
             "executorResources!": {"cpus": 0.1, "mem": 32, "disk": 10},
             "linuxInfo": null, "legacySharedCgroups": null, "everyAgent": null, "visibleTo": null,
             "interruptible": null, "notify": null, "onVolumeLoss": null}
            """.formatted(CHECK))).node();

    private PodSchema() {}

    static ObjectNode normalize(Cursor pod) {
        var json = normalize(pod, POD);
        if (!EveryAgent.isSet(pod)) {
            json.remove(EveryAgent.FIELD);
        } else if (!pod.get("scaling").hasNonNull("instances")) {
            json.withObjectProperty("scaling").remove("instances");
        }
        if (!pod.bool(MachineChoice.INTERRUPTIBLE, false)) {
            json.remove(MachineChoice.INTERRUPTIBLE);
        }
        if (!json.has("networks")) {
            json.putArray("networks").addObject().put("mode", "host");
        }
        return json;
    }

    private static ObjectNode normalize(Cursor given, JsonNode schema) {
        var json = JsonText.object();
        for (var field : schema.properties()) {
            var name = field.getKey().replace("!", "");
            var expected = field.getValue();
            if (expected.isArray()) {
                given.objects(name, ENTRIES_MAX)
                        .forEach(entry -> json.withArrayProperty(name).add(normalize(entry, expected.get(0))));
            } else if (expected.isObject()) {
                var absent = Optional.of(new Cursor(JsonText.object(), given.problems()))
                        .filter(empty -> field.getKey().endsWith("!"));
                given.object(name).or(() -> absent).ifPresent(object -> json.set(name, normalize(object, expected)));
            } else {
                put(json, name, given.has(name) ? given.get(name) : expected);
            }
        }
        return json;
    }

    /** Writes 1.0 like 1, so that the spelling of a number does not restart the pod. */
    private static void put(ObjectNode json, String name, JsonNode value) {
        if (value.isNumber()) {
            AppWriter.number(json, name, value.asDouble());
        } else if (!value.isNull()) {
            json.set(name, value.deepCopy());
        }
    }
}
