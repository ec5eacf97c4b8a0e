package io.moorage.workload.offer;

import io.moorage.api.Blob;
import io.moorage.api.Id;
import io.moorage.api.Internal;
import io.moorage.api.TaskInfo;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * An upper bound on the encoded size of a task, for keeping a batch within the limit of a plugin process. Plugins have
 * no access to the codec, so it visits every record component instead, including those that are added later.
 */
@Internal
public final class TaskSize {
    /** The most that a number, a duration, an enum constant or the type name of a record takes. */
    private static final int SCALAR_BYTES = 24;

    /** The most that the length of a text or collection takes. */
    private static final int HEADER_BYTES = 5;

    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            var components = type.getRecordComponents();
            for (var component : components) {
                // Spares each call a check of the caller.
                component.getAccessor().trySetAccessible();
            }
            return components;
        }
    };

    private TaskSize() {}

    /** Returns a number of bytes that the task's encoding does not exceed. */
    public static long of(TaskInfo task) {
        return bytes(task);
    }

    private static long bytes(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.isEmpty() ? 0 : bytes(optional.get());
            case String text -> ofLength(text.getBytes(StandardCharsets.UTF_8).length);
            case Blob blob -> ofLength(blob.length());
            case Collection<?> items -> items.isEmpty() ? HEADER_BYTES : ofItems(items);
            case Map<?, ?> map -> map.isEmpty() ? HEADER_BYTES : ofItems(map.keySet()) + ofItems(map.values());
            case Id id -> bytes(id.value());
            case Record record -> ofRecord(record);
            default -> SCALAR_BYTES;
        };
    }

    private static long ofItems(Collection<?> items) {
        long sum = HEADER_BYTES;
        for (var item : items) {
            sum += bytes(item);
        }
        return sum;
    }

    /** A long text is written in chunks, each with a header. */
    private static long ofLength(int length) {
        return HEADER_BYTES + length + length / 100L;
    }

    private static long ofRecord(Record record) {
        long sum = SCALAR_BYTES;
        for (var component : COMPONENTS.get(record.getClass())) {
            try {
                long bytes = bytes(component.getAccessor().invoke(record));
                sum += bytes == 0 ? 0 : bytes + component.getName().length() + 2;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Cannot read %s.".formatted(component), e);
            }
        }
        return sum;
    }
}
