package io.moorage.framework.state;

import io.moorage.api.Blob;
import io.moorage.workload.clock.StoredTime;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The keys of one kind of stored record: a prefix followed by an ID. {@code StateTable} cannot hold these records,
 * because it has its own format for keys and values.
 *
 * @param text returns the stored form of an ID
 */
public record RecordKey<I>(String prefix, Function<I, String> text) {
    public static RecordKey<String> ofText(String prefix) {
        return new RecordKey<>(prefix, Function.identity());
    }

    public String of(I id) {
        return prefix + text.apply(id);
    }

    public boolean matches(String key) {
        return key.startsWith(prefix);
    }

    /** Returns the part of a matching key that follows the prefix. */
    public String idIn(String key) {
        return key.substring(prefix.length());
    }

    /** Returns a view of the records of this kind. */
    public SortedMap<String, Blob> select(SortedMap<String, Blob> stored) {
        return stored.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    /** Declares a field of these records as a time that cannot be in the future. */
    public StoredTime past(String pointer) {
        return StoredTime.past(prefix, pointer);
    }
}
