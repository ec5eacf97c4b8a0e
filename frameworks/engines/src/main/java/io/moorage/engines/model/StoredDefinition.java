package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.workload.format.FieldTable;

/** A cluster's template and definition as they are stored. Only readers and writers ask for their syntax. */
public record StoredDefinition(JsonNode template, JsonNode definition) {
    /** Converts a record of the older syntax, unless that would change a setting. */
    public StoredDefinition migrated(String id, Role role) {
        return keepsOlderRecord()
                ? FormatConversion.migrate(FormatConversion.start(id, role), this)
                        .orElse(this)
                : this;
    }

    /** Returns whether the record is in the older syntax, because the format cannot express one of its settings. */
    public boolean keepsOlderRecord() {
        return !FieldTable.selects(definition);
    }

    /** Returns whether the definition was submitted in the older syntax. */
    public boolean imported() {
        return keepsOlderRecord() || FormatTemplates.isImported(template);
    }

    public StoredDefinition withCount(Component component, int count) {
        JsonNode changed = definition.deepCopy();
        var own = changed.withObjectProperty(ClusterReader.COMPONENTS).withObjectProperty(component.name());
        var scaling = component.scaling();
        if (keepsOlderRecord()) {
            own.put("count", count);
        } else if (count <= ClusterReader.DEMAND_MAX && (scaling.max() > scaling.count() || own.has("scale"))) {
            own.remove("instances");
            own.putObject("scale").put("min", count).put("max", Math.max(count, scaling.max()));
        } else {
            own.put("instances", count).remove("scale");
        }
        return new StoredDefinition(template, changed);
    }
}
