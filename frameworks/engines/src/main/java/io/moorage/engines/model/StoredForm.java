package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.kind.KindFormat.Described;
import io.moorage.workload.spec.Origin;
import java.util.List;
import java.util.Optional;

/** A cluster's template and definition as they are stored. It hides their syntax from its callers. */
public record StoredForm(JsonNode template, JsonNode definition) {
    private static final String IMPORTED = "imported";

    /** Converts a record of the older syntax, unless that would change a setting. */
    public StoredForm migrated(String id, Role role) {
        return keepsOlderRecord()
                ? FormatConversion.migrate(FormatConversion.start(id, role), this)
                        .orElse(this)
                : this;
    }

    /** Returns the definition in the format. */
    public Described describe(String id, Role role) {
        return keepsOlderRecord()
                ? FormatConversion.convert(FormatConversion.start(id, role), template, definition)
                : new Described(definition.deepCopy(), template.has(IMPORTED), List.of());
    }

    /** Returns the origin of a definition that was submitted in the format. */
    public Optional<Origin> origin() {
        return (keepsOlderRecord() || template.has(IMPORTED)) ? Optional.empty() : Optional.of(Origin.of(definition));
    }

    /** Returns the cluster's copy of a template, in the format, if the definition has this value in {@code template}. */
    public Optional<JsonNode> copyOf(JsonNode named) {
        return Optional.of(template)
                .filter(any ->
                        !keepsOlderRecord() && definition.path("template").equals(named));
    }

    /** Records whether the cluster's definition came from the older syntax, which may replace only such a definition. */
    public static void setImported(ObjectNode template, boolean imported) {
        if (imported) {
            template.put(IMPORTED, true);
        } else {
            template.remove(IMPORTED);
        }
    }

    public StoredForm withCount(Component component, int count) {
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
        return new StoredForm(template, changed);
    }

    /** Returns whether the record is in the older syntax, because the format cannot express one of its settings. */
    private boolean keepsOlderRecord() {
        return !FieldTable.selects(definition);
    }
}
