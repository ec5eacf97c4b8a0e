package io.moorage.engines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.model.ClusterReader;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.FormatConversion;
import io.moorage.engines.model.OlderTemplates;
import io.moorage.engines.template.Templates;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.KindFormat.Described;
import io.moorage.workload.kind.RejectedException;
import java.util.Optional;

/** Converts a submitted definition from the older syntax. Its errors name the fields of that syntax. */
record EngineImport(String id, Role role, ObjectNode older) {
    private static final String TEMPLATE = "template";

    /** Converts the definition with the current template, or rejects it. */
    Described convert() {
        var problems = new Problems(Dialect.NATIVE);
        var template = template(new Cursor(older, problems));
        return convert(template, problems).orElseThrow(() -> RejectedException.invalid(problems));
    }

    /** Converts the definition with a cluster's copy of the bundled template that it names, if that suits it. */
    Optional<Described> convertFor(Cluster cluster) {
        return Optional.of(older.path(TEMPLATE))
                .filter(JsonNode::isTextual)
                .flatMap(cluster.source()::copyOf)
                .flatMap(copy -> convert(OlderTemplates.fromFormat(copy), new Problems(Dialect.NATIVE)));
    }

    /** Returns the settings of a valid definition. */
    ClusterSpec spec() {
        var problems = new Problems(Dialect.NATIVE);
        return ClusterReader.read(template(new Cursor(older, problems)), older, problems);
    }

    private Optional<Described> convert(JsonNode template, Problems problems) {
        if (problems.all().isEmpty()) {
            var unused = ClusterReader.read(template, older, problems);
        }
        return problems.all().isEmpty()
                ? Optional.of(FormatConversion.convert(FormatConversion.start(id, role), template, older))
                : Optional.empty();
    }

    private static JsonNode template(Cursor definition) {
        var given = definition.get(TEMPLATE);
        return given.isObject()
                ? given
                : Templates.find(given.asText()).map(OlderTemplates::fromFormat).orElseGet(() -> {
                    definition.invalidAt(
                            TEMPLATE,
                            "Unknown template '%s'. Use one of %s, or an object.",
                            Cursor.shorten(given.asText()),
                            Templates.NAMES);
                    return JsonText.object();
                });
    }
}
