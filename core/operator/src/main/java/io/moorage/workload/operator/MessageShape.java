package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Id;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a program's message has exactly the components of a record. Without this check, a misspelled {@code children} would be
 * read as an empty list, and remove all children.
 */
final class MessageShape {
    private MessageShape() {}

    /** Throws {@link IllegalArgumentException} with the path of the first wrong value. Only optionals may be null or missing. */
    static void check(JsonNode value, Type type, String path) {
        var raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        boolean absent = value.isNull() || value.isMissingNode();
        if (raw == Optional.class) {
            if (!absent) {
                check(value, element(type), path);
            }
            return;
        }
        require(!absent, path, "is missing");
        if (raw == List.class) {
            require(value.isArray(), path, "must be an array");
            for (int i = 0; i < value.size(); i++) {
                check(value.get(i), element(type), path + "[" + i + "]");
            }
        } else if (raw == Map.class) {
            require(value.isObject(), path, "must be an object");
            value.forEachEntry((key, one) -> check(one, element(type), path + "." + key));
        } else if (raw.isRecord() && !Id.class.isAssignableFrom(raw)) {
            checkRecord(value, raw, path);
        } else if (raw == boolean.class) {
            require(value.isBoolean(), path, "must be true or false");
        } else if (raw == int.class || raw == long.class) {
            require(value.isIntegralNumber(), path, "must be an integer");
        } else if (raw == Double.class) {
            require(value.isNumber(), path, "must be a number");
        } else if (raw != JsonNode.class && raw != Object.class) {
            require(value.isTextual(), path, "must be a string");
        }
    }

    private static void checkRecord(JsonNode value, Class<?> type, String path) {
        require(value.isObject(), path, "must be an object");
        var names = new HashSet<String>();
        for (var component : type.getRecordComponents()) {
            names.add(component.getName());
            check(value.path(component.getName()), component.getGenericType(), path + "." + component.getName());
        }
        value.forEachEntry((key, one) -> require(names.contains(key), path + "." + key, "is unknown"));
    }

    static void require(boolean condition, String path, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("'%.200s' %s".formatted(path, problem));
        }
    }

    private static Type element(Type type) {
        var arguments = ((ParameterizedType) type).getActualTypeArguments();
        return arguments[arguments.length - 1];
    }
}
