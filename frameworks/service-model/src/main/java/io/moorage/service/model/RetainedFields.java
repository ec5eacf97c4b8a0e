package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.volume.PersistentVolumes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the settings that a partial update keeps although it does not mention them. */
public final class RetainedFields {
    private static final ObjectNode DEFAULTS = AppWriter.write(
                    AppReader.read(JsonText.object().put("id", "/defaults").put("cmd", "true"), Optional.empty())
                            .orElseThrow())
            .without("cmd");

    private RetainedFields() {}

    /** Returns the top-level fields of the updated app that are neither in the update nor at the caller's default. */
    public static List<String> of(AppDefinition updated, ObjectNode update, Requester caller) {
        var given = DeprecatedForms.rewrite(update, new Problems(Dialect.MARATHON));
        var fields = AppWriter.write(updated);
        if (updated.resident()) {
            var defaults = JsonText.object().put("role", PersistentVolumes.DEFAULT_ROLE.value());
            PersistentVolumeJson.addDefaults(defaults);
            fields.properties()
                    .removeIf(field -> field.getKey().equals("residency")
                            || field.getValue()
                                    .toString()
                                    .equals(defaults.path(field.getKey()).toString()));
        }
        if (updated.autoscale().isPresent()) {
            fields.remove("instances"); // The count stays even when the app is replaced.
        }
        var role = updated.roles().role();
        if (caller.confined()) {
            fields.remove("role"); // A tenant's app keeps its role even when it is replaced.
        }
        if (updated.spec().user().equals(caller.defaultUser(role))) {
            fields.remove("user");
        }
        if (!updated.networking().requirePorts()) {
            // An assigned service port is not a setting.
            fields.path("portDefinitions").forEach(port -> ((ObjectNode) port).put("port", 0));
        }
        return fields.propertyStream()
                .filter(field -> !given.has(field.getKey()) && !field.getValue().equals(DEFAULTS.get(field.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }
}
