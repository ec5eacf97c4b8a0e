package io.moorage.link;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The structure of a serialized type: the records, record components and enum constants that its values can contain. */
public final class RecordGraph {
    private RecordGraph() {}

    /** All elements reachable from the root without passing through one that {@code follow} rejects. */
    public static Set<AnnotatedElement> reachable(AnnotatedElement root, Predicate<AnnotatedElement> follow) {
        var found = new LinkedHashSet<AnnotatedElement>();
        visit(root, follow, found);
        return found;
    }

    /** The field that declares an enum constant and carries its annotations. */
    public static Field declaration(Enum<?> constant) {
        try {
            return constant.getDeclaringClass().getField(constant.name());
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("Cannot find enum constant '%s'.".formatted(constant), e);
        }
    }

    /** The fields behind the components of a record, in order. Unlike components, fields can be compared. */
    public static List<Field> components(Class<?> record) {
        var fields = new ArrayList<Field>();
        for (var component : record.getRecordComponents()) {
            try {
                var field = record.getDeclaredField(component.getName());
                field.setAccessible(true);
                fields.add(field);
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException("Cannot find record component '%s'.".formatted(component), e);
            }
        }
        return fields;
    }

    /** The value of one of the {@link #components} of a record. */
    public static @Nullable Object read(Field component, Object record) {
        try {
            return component.get(record);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot read record component '%s'.".formatted(component), e);
        }
    }

    private static void visit(
            AnnotatedElement element, Predicate<AnnotatedElement> follow, Set<AnnotatedElement> found) {
        if (follow.test(element) && found.add(element)) {
            children(element).forEach(child -> visit(child, follow, found));
        }
    }

    private static Stream<? extends AnnotatedElement> children(AnnotatedElement element) {
        return switch (element) {
            case Class<?> type when type.isRecord() -> components(type).stream();
            case Class<?> type when type.isEnum() -> Stream.of(type.getFields()).filter(Field::isEnumConstant);
            case Class<?> type when type.isSealed() -> Stream.of(type.getPermittedSubclasses());
            case Field field -> classes(field.getGenericType());
            default -> Stream.empty();
        };
    }

    private static Stream<Class<?>> classes(Type type) {
        return switch (type) {
            case Class<?> plain -> Stream.of(plain);
            case ParameterizedType generic ->
                Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                        .flatMap(RecordGraph::classes);
            case WildcardType wildcard -> classes(wildcard.getUpperBounds()[0]);
            default -> Stream.empty();
        };
    }
}
