package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.json.Cursor;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Fields that Marathon had and this framework does not act on yet. Set to anything that would matter they are refused: an app
 * that starts without its checks or its limits is worse than one that does not start.
 */
final class UnsupportedFields {
    private static final Predicate<JsonNode> EMPTY = node -> node.isContainerNode() && node.isEmpty();

    private static final Predicate<JsonNode> FALSE = node -> node.isBoolean() && !node.asBoolean();
    private static final Map<String, Predicate<JsonNode>> HARMLESS =
            Map.ofEntries(Map.entry("check", EMPTY), Map.entry("tty", FALSE), Map.entry("resourceLimits", EMPTY));

    private UnsupportedFields() {}

    static void check(Cursor app) {
        for (var path : List.of("container/linuxInfo", "container/docker/credential")) {
            var value = app.node().at("/" + path);
            if (!value.isMissingNode() && !value.isNull()) {
                app.invalidAt(path, "This field is not supported yet. Remove it.");
            }
        }
        HARMLESS.forEach((name, harmless) -> {
            if (app.has(name) && !harmless.test(app.node().get(name))) {
                app.invalidAt(
                        name, "This field is not supported yet. Remove it, or run this app on another scheduler.");
            }
        });
    }
}
