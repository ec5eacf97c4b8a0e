package io.moorage.workload.operator;

import io.moorage.workload.format.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The first line that an operator's program prints.
 *
 * @param actions the descriptions of the kind's own actions, by name
 */
record OperatorDeclaration(int protocol, String kind, List<DeclaredField> fields, Map<String, String> actions) {
    static final int PROTOCOL = 1;

    /**
     * A field of the kind.
     *
     * @param type text, integer, number, flag, size, duration or any, optionally after {@code list of} or {@code map of}
     * @param min the smallest number, size in MiB or duration in seconds; 0 by default
     */
    record DeclaredField(
            String name,
            String type,
            String description,
            boolean required,
            Optional<Object> byDefault,
            Optional<Double> min,
            Optional<Double> max) {
        private static final int ELEMENTS_MAX = 10_000;
        private static final String LIST = "list of ";
        private static final String MAP = "map of ";

        Field toField() {
            var field = toField(type);
            return required ? field.required() : byDefault.map(field::byDefault).orElse(field);
        }

        private Field toField(String of) {
            if (of.startsWith(LIST)) {
                return toField(of.substring(LIST.length())).withoutDefault().list(ELEMENTS_MAX);
            }
            if (of.startsWith(MAP)) {
                return toField(of.substring(MAP.length())).withoutDefault().map("NAME", ELEMENTS_MAX);
            }
            double low = min.orElse(0.0);
            double high = max.orElse((double) Integer.MAX_VALUE);
            return switch (of) {
                case "text" -> Field.text(name, description);
                case "integer" -> Field.integer(name, (int) low, (int) high, description);
                case "number" -> Field.number(name, low, high, description);
                case "flag" -> Field.flag(name, description);
                case "size" -> Field.size(name, low, description);
                case "duration" -> Field.duration(name, (int) low, description);
                case "any" -> Field.any(name, description);
                default ->
                    throw new IllegalArgumentException(
                            "the field '%.80s' has the unknown type '%.80s'".formatted(name, type));
            };
        }
    }
}
