package io.moorage.protocol.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A record component as a JSON field.
 *
 * @param type the type of its value, without an enclosing {@code Optional}
 */
record Property(RecordComponent component, String name, Type type, boolean optional, Optional<Field> details) {
    private static final ClassValue<List<Property>> OF_RECORD = new ClassValue<>() {
        @Override
        protected List<Property> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).map(Property::of).toList();
        }
    };

    static List<Property> of(Class<?> recordType) {
        return OF_RECORD.get(recordType);
    }

    private static Property of(RecordComponent component) {
        var details = Optional.ofNullable(component.getAnnotation(Field.class));
        boolean optional = component.getType() == Optional.class;
        return new Property(
                component,
                details.map(Field::name).filter(name -> !name.isEmpty()).orElse(component.getName()),
                optional ? element(component.getGenericType()) : component.getGenericType(),
                optional,
                details);
    }

    boolean inline() {
        return details.isPresent() && details.get().inline();
    }

    boolean acceptsNull() {
        return details.isPresent() && details.get().acceptsNull();
    }

    boolean nullable() {
        return details.isPresent() && details.get().nullable();
    }

    static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    /** Returns the type of the values of an {@code Optional}, a list or a map. */
    static Type element(Type container) {
        var arguments = ((ParameterizedType) container).getActualTypeArguments();
        return arguments[arguments.length - 1];
    }
}
