package io.moorage.master.taskindex;

import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the results of a pure function for as long as their arguments exist. Arguments are compared by identity, and a
 * result must not refer to its argument. Thread-safe.
 */
final class WeakMemo<K, V> {
    /** Results go with their arguments even if nobody asks again, because they can be as large. */
    private static final Cleaner CLEANER = Cleaner.create();

    private final Function<K, V> function;
    private final Map<Key, V> results = new ConcurrentHashMap<>();

    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object argument) {
            super(argument);
            hash = System.identityHashCode(argument);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            var argument = get();
            return this == other || (argument != null && other instanceof Key key && key.refersTo(argument));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    WeakMemo(Function<K, V> function) {
        this.function = function;
    }

    V get(K argument) {
        return results.computeIfAbsent(new Key(argument), key -> {
            CLEANER.register(argument, () -> results.remove(key));
            return function.apply(argument);
        });
    }
}
