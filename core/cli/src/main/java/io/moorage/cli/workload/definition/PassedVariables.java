package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Expands a definition's {@code passEnv}, which names variables of the user's shell that tasks should have too. */
public final class PassedVariables {
    private static final Pattern CREDENTIALS =
            Pattern.compile("(?i)://[^/\\s]*@|^[^/\\s]*:[^/\\s]*@|password|token|secret");

    private PassedVariables() {}

    /** Moves the variables into {@code env}, whose own entries win. Malformed fields are left for the master to reject. */
    public static void expand(ObjectNode definition, Map<String, String> environment, Consumer<String> warn) {
        if (!definition.path("passEnv").isArray()
                || (definition.has("env") && !definition.get("env").isObject())) {
            return;
        }
        var patterns =
                definition.remove("passEnv").valueStream().map(JsonNode::asText).toList();
        new TreeMap<>(environment).forEach((name, value) -> {
            if (patterns.stream().noneMatch(pattern -> matches(pattern, name))
                    || definition.path("env").has(name)) {
                return;
            }
            if (CREDENTIALS.matcher(name + "=" + value).find()) {
                warn.accept("%s is not passed, because it seems to contain credentials. Set it in 'env' from a secret."
                        .formatted(name));
            } else {
                definition.withObjectProperty("env").put(name, value);
            }
        });
    }

    private static boolean matches(String pattern, String name) {
        return (pattern.length() > 1 && pattern.endsWith("*"))
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
