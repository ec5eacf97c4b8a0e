package io.moorage.workload.json;

import io.moorage.api.Experimental;

/** The conventions by which an API reads JSON and words its errors. */
@Experimental
public enum Dialect {
    /** Ignores unknown fields, and reports wrong types with the error codes that Marathon's clients know. */
    MARATHON,
    /** Ignores unknown fields, and converts between strings, numbers and booleans. */
    CHRONOS,
    /** Rejects unknown fields. */
    NATIVE;

    String elementPath(String path, int index) {
        return this == MARATHON ? path + "(" + index + ")" : path + "/" + index;
    }

    String wrongType(String code, String expected, String given) {
        return switch (this) {
            case MARATHON -> "error.expected." + code;
            case CHRONOS -> "Must be %s, but is %s.".formatted(expected, given);
            case NATIVE -> "Must be %s.".formatted(expected);
        };
    }

    String outOfRange(String expected, String given, String min, String max) {
        return switch (this) {
            case MARATHON -> "Invalid value %s: must be between %s and %s.".formatted(given, min, max);
            case CHRONOS -> "Must be %s from %s to %s, but is %s.".formatted(expected, min, max, given);
            case NATIVE -> "Invalid value %s: must be %s from %s to %s.".formatted(given, expected, min, max);
        };
    }
}
