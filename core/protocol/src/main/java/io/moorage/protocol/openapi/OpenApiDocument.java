package io.moorage.protocol.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.protocol.Consistency;
import io.moorage.protocol.Content;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.Permission;
import io.moorage.protocol.json.RecordSchemas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Derives the OpenAPI document from the operations of every {@link ApiArea}. The resource {@code TAG.yaml} adds the
 * schemas that are not records, and the paths that plugins serve.
 */
public final class OpenApiDocument {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)(\\*?)}");
    private static final Parameter PARTIAL =
            Parameter.flag("partial", "Responds even while the tasks of some agents are unknown after a failover.");

    private final ObjectNode document = read("openapi").orElseThrow();
    private final RecordSchemas schemas = new RecordSchemas(document.withObject("/components/schemas"));

    private OpenApiDocument() {}

    /** Writes the document to a file, for the build of the console. */
    public static void main(String[] arguments) throws IOException {
        var file = Path.of(arguments[0]);
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, build("").toPrettyString());
    }

    /** Parses the resources on every call, so it must not run on an event loop. */
    public static ObjectNode build(String version) {
        var builder = new OpenApiDocument();
        builder.document.withObject("/info").put("version", version);
        ApiArea.ALL.forEach(builder::addResource);
        for (var area : ApiArea.ALL) {
            area.operations().forEach((id, operation) -> builder.add(area, id, operation));
        }
        return builder.document;
    }

    private void addResource(ApiArea area) {
        document.withArray("/tags").addObject().put("name", area.tag()).put("description", area.description());
        read(area.tag()).ifPresent(resource -> {
            for (var item : resource.path("paths")) {
                item.valueStream().filter(JsonNode::isObject).forEach(operation -> complete(operation, area));
            }
            for (var section : List.of("/paths", "/components/schemas", "/components/parameters")) {
                resource.at(section).forEachEntry((name, value) -> {
                    if (document.withObject(section).replace(name, value) != null) {
                        throw new IllegalStateException("Two files define '%s'.".formatted(name));
                    }
                });
            }
        });
    }

    private static void complete(JsonNode operation, ApiArea area) {
        ((ObjectNode) operation).putArray("tags").add(area.tag());
        operation.withObject("/responses/default").put("$ref", "#/components/responses/Error");
    }

    private void add(ApiArea area, String id, Operation<?, ?> operation) {
        var path = operation.path().substring(Operation.ROOT.length()).replace("*", "");
        var json = document.withObject("/paths")
                .withObjectProperty(path)
                .putObject(operation.method().toLowerCase(Locale.ROOT))
                .put("operationId", id)
                .put("summary", operation.summary());
        if (operation.permission().scheme() == Permission.Scheme.NONE) {
            json.putArray("security");
        }
        var parameters = json.putArray("parameters");
        PATH_PARAMETER.matcher(operation.path()).results().forEach(match -> {
            var parameter =
                    Parameter.text(match.group(1), "").in("path").required().definition();
            // OpenAPI cannot express a value that contains slashes.
            parameters.add(
                    match.group(2).isEmpty() ? parameter : parameter.deepCopy().put("x-multi-segment", true));
        });
        operation.parameters().forEach(parameter -> parameters.add(parameter.definition()));
        if (operation.consistency() == Consistency.TASKS) {
            parameters.add(PARTIAL.definition());
        }
        operation.request().content().ifPresent(content -> add(content, json.putObject("requestBody")));
        operation.responses().forEach(response -> add(response, json.withObject("/responses")));
        complete(json, area);
    }

    private void add(Operation.Response response, ObjectNode responses) {
        var json = responses
                .putObject(Integer.toString(response.status()))
                .put("description", response.description().isEmpty() ? "Success." : response.description());
        if (response.committed()) {
            json.withObject("/headers/X-Moor-Sequence").put("$ref", "#/components/headers/Sequence");
        }
        response.contents().forEach(content -> add(content, json));
    }

    private void add(Content content, ObjectNode body) {
        var forms = body.withObject("/content");
        switch (content) {
            case Content.OfRecord(var type) ->
                forms.putObject("application/json").set("schema", schemas.add(type));
            case Content.OfSchema(var name) ->
                forms.putObject("application/json").set("schema", RecordSchemas.reference(name));
            case Content.OfMediaType(var mediaType) -> forms.putObject(mediaType);
        }
    }

    private static Optional<ObjectNode> read(String name) {
        try (var yaml = OpenApiDocument.class.getResourceAsStream(name + ".yaml")) {
            var parser = new Load(LoadSettings.builder().setLabel(name).build());
            return Optional.ofNullable(yaml).map(parser::loadFromInputStream).map(MAPPER::valueToTree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
