package io.moorage.compatibility;

import com.fasterxml.jackson.databind.JavaType;
import io.moorage.api.Blob;
import io.moorage.batch.slot.Slot;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Generates seeded values of serialized types, by drawing arguments until a record's constructor accepts them. */
final class RandomValues {
    private static final int DRAWS_MAX = 5_000;
    private static final List<String> TEXTS = List.of(
            "alpha",
            "beta",
            "disk",
            "disk",
            "cpus",
            "/data",
            "GET",
            "tcp",
            "2",
            "10.0.0.1",
            "0123456789abcdef".repeat(2),
            "0123456789abcdef".repeat(4));

    private final Random random;
    private final List<Integer> numbers;
    private final List<String> texts;

    RandomValues(String... moreTexts) {
        this(1, List.of(1, 1, 2, 3, 9, 100, 200), moreTexts);
    }

    RandomValues(long seed, List<Integer> numbers, String... moreTexts) {
        random = new Random(seed);
        this.numbers = numbers;
        texts = Stream.concat(TEXTS.stream(), Stream.of(moreTexts)).toList();
    }

    Object next(Type declared) {
        var type = Trees.JSON.constructType(declared);
        var raw = type.getRawClass();
        if (raw.isRecord()) {
            return record(raw);
        }
        if (raw.isEnum()) {
            return pick(List.of(raw.getEnumConstants()));
        }
        if (raw.isSealed()) {
            return next(pick(List.of(raw.getPermittedSubclasses())));
        }
        return type.containedTypeCount() > 0 ? container(type) : scalar(raw);
    }

    private Object record(Class<?> type) {
        var components = List.of(type.getRecordComponents());
        for (int draw = 1; ; draw++) {
            try {
                var constructor = type.getDeclaredConstructor(
                        components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return constructor.newInstance(components.stream()
                        .map(component -> next(component.getGenericType()))
                        .toArray());
            } catch (ReflectiveOperationException e) {
                if (draw == DRAWS_MAX) {
                    throw new IllegalStateException(
                            "Cannot generate %s. Add a value that it accepts.".formatted(type), e);
                }
            }
        }
    }

    /** At most one item, so that the bytes do not depend on iteration order. */
    private Object container(JavaType type) {
        var item = random.nextInt(4) == 0 ? Optional.empty() : Optional.of(next(type.containedType(0)));
        var items = item.stream().toList();
        return switch (type.getRawClass().getSimpleName()) {
            case "Optional" -> item;
            case "List" -> items;
            case "Set" -> Set.copyOf(items);
            case "SortedSet" -> new TreeSet<>(items);
            case "Map" -> map(item, type);
            case "SortedMap" -> new TreeMap<>(map(item, type));
            default -> throw new IllegalStateException("Cannot generate " + type);
        };
    }

    private Map<Object, Object> map(Optional<Object> key, JavaType type) {
        return key.map(present -> Map.of(present, next(type.containedType(1)))).orElse(Map.of());
    }

    private Object scalar(Class<?> type) {
        int number = pick(numbers);
        return switch (type.getSimpleName()) {
            case "String" -> pick(texts);
            case "boolean", "Boolean" -> random.nextBoolean();
            case "int", "Integer" -> number;
            case "long", "Long" -> (long) number;
            case "double", "Double" -> number / 2.0;
            case "OptionalInt" -> OptionalInt.of(number);
            case "OptionalLong" -> OptionalLong.of(number);
            case "OptionalDouble" -> OptionalDouble.of(number / 2.0);
            case "Duration" -> Duration.ofMillis(number * 1500L);
            case "Instant" -> Instant.parse("2026-01-01T00:00:00.125Z").plusSeconds(number);
            case "JsonNode", "ObjectNode" -> Trees.JSON.createObjectNode().put(pick(texts), number);
            case "Slot" -> {
                var slot = new Slot();
                slot.queue().add(number);
                yield slot;
            }
            case "Path" -> Path.of("/data/" + number);
            case "byte[]" -> new byte[] {0, (byte) number};
            case "Blob" -> Blob.of(new byte[] {0, (byte) number});
            default -> throw new IllegalStateException("Cannot generate " + type);
        };
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
