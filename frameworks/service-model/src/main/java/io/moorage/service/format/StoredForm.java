package io.moorage.service.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Syntax;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.AppWriter;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.ImageSettingsFields;
import io.moorage.workload.state.StoredJson;
import java.util.List;
import java.util.Optional;

/** Writes and reads a service in the syntax in which it was written. */
public final class StoredForm {
    private StoredForm() {}

    /** Returns the definition with all its defaults. */
    public static ObjectNode of(AppDefinition app) {
        return Syntax.of(app.spec()) == Syntax.FORMAT ? ServiceWriter.write(app) : AppWriter.write(app);
    }

    /** Returns the definition without the defaults that its syntax lets a writer omit. */
    public static ObjectNode shortened(AppDefinition app) {
        return Syntax.of(app.spec()) == Syntax.FORMAT
                ? BundledFields.service().shorten(ShortVolumes.shortened(ServiceWriter.write(app)))
                : AppWriter.write(app);
    }

    /** Adds what the engine assigns and the definition's syntax lacks. */
    public static ObjectNode write(AppDefinition app) {
        var json = of(app);
        if (Syntax.of(app.spec()) == Syntax.FORMAT) {
            ImageSettingsFields.withoutNewFields(json).put("instances", app.instances());
            // A leader of the previous release does not know the field. See PreviousRelease.
            if (app.lifecycle().rollout().errorMargin().equals(Optional.of(BundledFields.ERROR_MARGIN))) {
                json.withObjectProperty("update").remove("errors");
            }
        }
        if (lacksServicePorts(app)) {
            app.networking().servicePorts().forEach(json.putArray("servicePorts")::add);
        }
        return json;
    }

    /** Reads the result of {@link #write}, or throws {@link IllegalArgumentException}. */
    public static AppDefinition read(JsonNode json) {
        var app = FieldTable.selects(json)
                ? ServiceReader.readStored(((ObjectNode) json).deepCopy().remove(List.of("instances", "servicePorts")))
                        .withInstances(StoredJson.number(json, "instances"))
                : AppReader.readAppOrPod(json).orElseThrow();
        if (!lacksServicePorts(app)) {
            return app;
        }
        var numbers =
                json.path("servicePorts").valueStream().map(JsonNode::intValue).toList();
        return app.withNetworking(app.networking().withServicePorts(numbers));
    }

    private static boolean lacksServicePorts(AppDefinition app) {
        return Syntax.of(app.spec()) == Syntax.FORMAT || app.isPod();
    }
}
