package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Units;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.RecordMapper;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The fields that the components of a record declare, and the reader of definitions into that record. */
record RecordFields<D extends Record>(Class<D> type, RecordMapper mapper) {
    private static final int ELEMENTS_MAX = 10_000;

    List<Field> fields() {
        return fields(type);
    }

    /** Reads a complete definition. It throws {@link IllegalArgumentException} with the message of the record's constructor. */
    D read(JsonNode definition) {
        try {
            return mapper.read(convert(definition, type), type);
        } catch (IllegalArgumentException e) {
            throw e.getCause() != null && e.getCause().getCause() instanceof IllegalArgumentException own ? own : e;
        }
    }

    private static List<Field> fields(Class<?> type) {
        return Stream.of(type.getRecordComponents()).map(RecordFields::field).toList();
    }

    private static Field field(RecordComponent component) {
        var info = component.getAnnotation(FieldInfo.class);
        if (info == null) {
            throw new IllegalArgumentException(
                    "Cannot declare the field '%s': it has no description. Annotate it with @FieldInfo."
                            .formatted(component.getName()));
        }
        var field = field(component.getName(), component.getGenericType(), info);
        if (!info.byDefault().isEmpty()) {
            return field.byDefault(defaultValue(component.getType(), info.byDefault()));
        }
        return Set.<Class<?>>of(boolean.class, Optional.class, List.class, Map.class)
                        .contains(component.getType())
                ? field
                : field.required();
    }

    private static Object defaultValue(Class<?> type, String text) {
        if (type == int.class) {
            return Integer.valueOf(text);
        } else if (type == double.class) {
            return Double.valueOf(text);
        } else if (type == boolean.class) {
            return Boolean.valueOf(text);
        }
        return type.isRecord() ? Map.of() : text;
    }

    private static Field field(String name, Type type, FieldInfo info) {
        var raw = raw(type);
        var text = info.value();
        if (raw == Optional.class) {
            return field(name, element(type), info).withoutDefault();
        } else if (raw == List.class) {
            return field(name, element(type), info).withoutDefault().list(ELEMENTS_MAX);
        } else if (raw == Map.class) {
            return field(name, element(type), info).withoutDefault().map("NAME", ELEMENTS_MAX);
        } else if (raw == String.class) {
            return info.size() ? Field.size(name, info.min(), text) : Field.text(name, text);
        } else if (raw == int.class || raw == Integer.class) {
            return Field.integer(name, (int) info.min(), (int) info.max(), text);
        } else if (raw == double.class || raw == Double.class) {
            return Field.number(name, info.min(), info.max(), text);
        } else if (raw == boolean.class || raw == Boolean.class) {
            return Field.flag(name, text);
        } else if (raw == Duration.class) {
            return Field.duration(name, (int) info.min(), text);
        } else if (raw == JsonNode.class) {
            return Field.any(name, text);
        } else if (raw.isEnum()) {
            return Field.choice(
                    name,
                    Stream.of(raw.getEnumConstants()).map(RecordFields::word).toList(),
                    text);
        } else if (raw.isRecord()) {
            return Field.object(name, text, fields(raw));
        }
        throw new IllegalArgumentException(
                "Cannot declare the field '%s': the type %s is not supported. See @FieldInfo for those that are."
                        .formatted(name, raw.getSimpleName()));
    }

    /** Turns durations and choices into the spelling of the mapper. */
    private static JsonNode convert(JsonNode value, Type type) {
        var raw = raw(type);
        if (raw == Optional.class) {
            return convert(value, element(type));
        } else if (raw == List.class) {
            return JsonText.array()
                    .addAll(value.valueStream()
                            .map(one -> convert(one, element(type)))
                            .toList());
        } else if (raw == Duration.class) {
            return TextNode.valueOf(Units.duration(value.asText()).orElseThrow().toString());
        } else if (raw.isEnum()) {
            return TextNode.valueOf(value.asText().toUpperCase(Locale.ROOT).replace('-', '_'));
        } else if (raw != Map.class && !raw.isRecord()) {
            return value;
        }
        var object = JsonText.object();
        if (raw == Map.class) {
            value.forEachEntry((key, one) -> object.set(key, convert(one, element(type))));
        } else {
            for (var component : raw.getRecordComponents()) {
                value.optional(component.getName())
                        .ifPresent(one -> object.set(component.getName(), convert(one, component.getGenericType())));
            }
        }
        return object;
    }

    private static String word(Object constant) {
        return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type element(Type type) {
        var arguments = ((ParameterizedType) type).getActualTypeArguments();
        return arguments[arguments.length - 1];
    }
}
