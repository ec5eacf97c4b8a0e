package io.moorage.master.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.wire.HiddenVariables;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the values of environment variables, the URLs of webhooks and the hashes of proxies' passwords from responses to read-only callers, in the formats of Moorage, Marathon, Chronos and Mesos. */
public final class HiddenValues {
    private static final Set<String> ENVIRONMENTS = Set.of("env", "environment", "environmentVariables", "variables");
    private static final Set<String> WEBHOOKS = Set.of("notify", "webhook");
    private static final String LOGIN = "login";
    private static final String LOGIN_LABEL_END = "_AUTH";
    private static final String EVENT_DATA = "data:";
    private static final TextNode HIDDEN = TextNode.valueOf(HiddenVariables.PLACEHOLDER);
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private HiddenValues() {}

    /** Takes a JSON document, or whole lines of JSON or of server-sent events. Anything else is returned as it is. */
    public static byte[] in(byte[] body) {
        var text = new String(body, StandardCharsets.UTF_8);
        if (Stream.of("\"env", "\"variables\"", LOGIN + "\"", LOGIN_LABEL_END).noneMatch(text::contains)
                && WEBHOOKS.stream().noneMatch(field -> text.contains("\"" + field + "\""))) {
            return body;
        }
        var hidden = inDocument(text)
                .orElseGet(() -> Stream.of(text.split("(?<=\n)", -1))
                        .map(HiddenValues::inLine)
                        .collect(Collectors.joining()));
        return hidden.equals(text) ? body : hidden.getBytes(StandardCharsets.UTF_8);
    }

    private static String inLine(String line) {
        int start = line.startsWith(EVENT_DATA) ? EVENT_DATA.length() : 0;
        return inDocument(line.substring(start))
                .map(line.substring(0, start)::concat)
                .orElse(line);
    }

    /** Keeps the white space around the document. */
    private static Optional<String> inDocument(String text) {
        try {
            var json = JSON.readTree(text);
            if (!json.isContainerNode()) {
                return Optional.of(text);
            }
            hide(json);
            return Optional.of(
                    text.substring(0, text.length() - text.stripLeading().length())
                            + json
                            + text.substring(text.stripTrailing().length()));
        } catch (JsonProcessingException notJson) {
            return Optional.empty();
        }
    }

    private static void hide(JsonNode json) {
        if (json.has("$schema")) {
            return; // A schema has a field 'env', but no values.
        }
        json.forEach(HiddenValues::hide);
        if (json instanceof ObjectNode object) {
            ENVIRONMENTS.forEach(field -> hideVariables(object.path(field)));
            WEBHOOKS.forEach(field -> hideUrl(object, field));
            object.properties().forEach(HiddenValues::hidePasswordHash);
            if (object.path("value").isTextual()) {
                object.put(
                        "value",
                        HiddenVariables.inDockerOption(
                                object.path("key").asText(),
                                object.path("value").asText()));
            }
            if (object.path("options") instanceof ArrayNode options) {
                hideOptions(options);
            }
        }
    }

    /** A chat's URL works like a password. The field is either the URL, or an object that has it. */
    private static void hideUrl(ObjectNode parent, String field) {
        if (parent.path(field) instanceof ObjectNode webhook) {
            hideUrl(webhook, "url");
        } else if (parent.path(field).asText().contains("://")) {
            parent.set(field, HIDDEN);
        }
    }

    /** The realm and user stay, so that a proxy with such a token still requires a password, and accepts none. */
    private static void hidePasswordHash(Map.Entry<String, JsonNode> field) {
        if (field.getKey().equals(LOGIN) || field.getKey().endsWith(LOGIN_LABEL_END)) {
            var parts = field.getValue().asText().split(":", 3);
            if (parts.length == 3) {
                field.setValue(TextNode.valueOf(String.join(":", parts[0], parts[1], HiddenVariables.PLACEHOLDER)));
            }
        }
    }

    /** A reference to a secret is an object, and stays. */
    private static void hideVariables(JsonNode variables) {
        if (variables instanceof ObjectNode byName) {
            byName.properties().stream()
                    .filter(variable -> variable.getValue().isValueNode())
                    .forEach(variable -> variable.setValue(HIDDEN));
            hideVariables(byName.path("variables"));
        } else {
            for (var variable : variables) {
                if (variable instanceof ObjectNode named && named.has("value")) {
                    named.set("value", HIDDEN);
                }
            }
        }
    }

    private static void hideOptions(ArrayNode options) {
        for (int i = 0; i < options.size(); i++) {
            var option = options.get(i).asText().split("=", 2);
            if (option.length == 2) {
                options.set(i, option[0] + "=" + HiddenVariables.inDockerOption(option[0], option[1]));
            }
        }
    }
}
