package io.moorage.api;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An immutable map in one array, sorted by name. A master keeps several for each of up to a million tasks. */
@SuppressWarnings("JdkObsolete") // The API's records declare SortedMap.
final class SortedArrayMap<V> extends AbstractMap<String, V> implements SortedMap<String, V> {
    private static final SortedArrayMap<?> NONE = new SortedArrayMap<>(new Object[0]);

    /** Each name, followed by its value. */
    private final Object[] slots;

    private SortedArrayMap(Object[] slots) {
        this.slots = slots;
    }

    @SuppressWarnings("unchecked") // The empty map has no values.
    static <V> SortedArrayMap<V> copyOf(Map<String, V> some) {
        if (some instanceof SortedArrayMap<V> same) {
            return same;
        }
        if (some.isEmpty()) {
            return (SortedArrayMap<V>) NONE;
        }
        var sorted =
                some instanceof SortedMap<String, V> given && given.comparator() == null ? some : new TreeMap<>(some);
        var slots = new Object[2 * sorted.size()];
        int next = 0;
        for (var entry : sorted.entrySet()) {
            slots[next++] = entry.getKey();
            slots[next++] = entry.getValue();
        }
        return new SortedArrayMap<>(slots);
    }

    String nameAt(int index) {
        return (String) slots[2 * index];
    }

    @SuppressWarnings("unchecked") // Odd slots hold only values.
    V valueAt(int index) {
        return (V) slots[2 * index + 1];
    }

    /** Combines two values of the same name. */
    interface Combiner<V> {
        V apply(String name, V left, V right);
    }

    /** Returns a map with the same names, whose values are combined with those that the other map has for them. */
    SortedArrayMap<V> combine(SortedArrayMap<V> other, Combiner<V> combiner) {
        var combined = slots.clone();
        for (int i = 0; i < other.size(); i++) {
            int place = place(other.nameAt(i));
            if (place >= 0) {
                combined[2 * place + 1] = combiner.apply(nameAt(place), valueAt(place), other.valueAt(i));
            }
        }
        return new SortedArrayMap<>(combined);
    }

    /** Returns this map without the matching values; the same object if there are none. */
    SortedArrayMap<V> without(Predicate<V> unwanted) {
        int first = 0;
        while (first < size() && !unwanted.test(valueAt(first))) {
            first++;
        }
        if (first == size()) {
            return this;
        }
        var kept = slots.clone();
        int next = 2 * first;
        for (int i = first + 1; i < size(); i++) {
            if (!unwanted.test(valueAt(i))) {
                kept[next++] = nameAt(i);
                kept[next++] = valueAt(i);
            }
        }
        return new SortedArrayMap<>(Arrays.copyOf(kept, next));
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super V> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(nameAt(i), valueAt(i));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SortedArrayMap<?> map ? Arrays.equals(slots, map.slots) : super.equals(other);
    }

    @Override
    public int hashCode() {
        int sum = 0;
        for (int i = 0; i < size(); i++) {
            sum += nameAt(i).hashCode() ^ Objects.hashCode(valueAt(i));
        }
        return sum;
    }

    private int place(Object name) {
        int low = 0;
        int high = size() - 1;
        while (name instanceof String text && low <= high) {
            int middle = (low + high) / 2;
            int order = nameAt(middle).compareTo(text);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -1;
    }

    @Override
    public int size() {
        return slots.length / 2;
    }

    @Override
    public boolean containsKey(Object name) {
        return place(name) >= 0;
    }

    @Override
    public @Nullable V get(Object name) {
        int place = place(name);
        return place < 0 ? null : valueAt(place);
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return SortedArrayMap.this.size();
            }

            @Override
            public Iterator<Entry<String, V>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, V>> {
        private int next;

        @Override
        public boolean hasNext() {
            return next < size();
        }

        @Override
        public Entry<String, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            next++;
            return new SimpleImmutableEntry<>(nameAt(next - 1), valueAt(next - 1));
        }
    }

    @Override
    public @Nullable Comparator<? super String> comparator() {
        return null;
    }

    @Override
    public SortedMap<String, V> subMap(String from, String to) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this).subMap(from, to));
    }

    @Override
    public SortedMap<String, V> headMap(String to) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this).headMap(to));
    }

    @Override
    public SortedMap<String, V> tailMap(String from) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this).tailMap(from));
    }

    @Override
    public String firstKey() {
        return new Entries().next().getKey();
    }

    @Override
    public String lastKey() {
        if (slots.length == 0) {
            throw new NoSuchElementException();
        }
        return nameAt(size() - 1);
    }
}
