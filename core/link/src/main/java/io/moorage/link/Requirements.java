package io.moorage.link;

import io.moorage.api.Blob;
import io.moorage.api.format.Requires;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the capabilities that the receiver of a value needs, from the {@link Requires} annotations in it. Thread-safe. */
public final class Requirements {
    /** Per record, the components that can lead to an annotation. Most have none, so most values are not traversed. */
    private static final ClassValue<List<Field>> RELEVANT = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return RecordGraph.components(type).stream()
                    .filter(component -> RecordGraph.reachable(component, element -> true).stream()
                            .anyMatch(element -> element.isAnnotationPresent(Requires.class)))
                    .toList();
        }
    };

    private Requirements() {}

    public static Set<String> of(Object value) {
        var required = new TreeSet<String>();
        collect(value, required);
        return required;
    }

    /** The capabilities that the value needs and the peer does not advertise; empty if the value may be sent. */
    public static List<String> missing(Object value, Set<String> advertised) {
        return Capabilities.missing(of(value), advertised);
    }

    private static void collect(@Nullable Object value, Set<String> required) {
        switch (value) {
            case Record record -> collectRecord(record, required);
            case Enum<?> constant -> {
                add(constant.getDeclaringClass(), required);
                add(RecordGraph.declaration(constant), required);
            }
            case Optional<?> optional -> optional.ifPresent(present -> collect(present, required));
            case Collection<?> items -> items.forEach(item -> collect(item, required));
            case Map<?, ?> map -> {
                collect(map.keySet(), required);
                collect(map.values(), required);
            }
            case null, default -> {}
        }
    }

    private static void collectRecord(Record record, Set<String> required) {
        add(record.getClass(), required);
        for (var component : RELEVANT.get(record.getClass())) {
            var value = RecordGraph.read(component, record);
            if (isSet(value)) {
                add(component, required);
                collect(value, required);
            }
        }
    }

    private static void add(AnnotatedElement element, Set<String> required) {
        var requires = element.getAnnotation(Requires.class);
        if (requires != null) {
            required.add(requires.value());
        }
    }

    /** Whether a component has a value other than empty, zero or false. */
    public static boolean isSet(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Optional<?> optional -> optional.isPresent();
            case OptionalInt optional -> optional.isPresent();
            case OptionalLong optional -> optional.isPresent();
            case OptionalDouble optional -> optional.isPresent();
            case Collection<?> items -> !items.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            case String text -> !text.isEmpty();
            case Blob blob -> blob.length() > 0;
            case Duration duration -> !duration.isZero();
            case Boolean flag -> flag;
            case Number number -> number.doubleValue() != 0;
            default -> true;
        };
    }
}
