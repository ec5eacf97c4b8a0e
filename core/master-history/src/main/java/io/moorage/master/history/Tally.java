package io.moorage.master.history;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;

/** How often things happened, by Mesos' names for them; there are as many as code knows names. For any thread. */
public final class Tally {
    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

    void add(String name) {
        add(name, 1);
    }

    void add(String name, long times) {
        var count = counts.get(name);
        if (count == null) {
            count = counts.computeIfAbsent(name, unknown -> new LongAdder());
        }
        count.add(times);
    }

    public long of(String name) {
        var count = counts.get(name);
        return count == null ? 0 : count.sum();
    }

    public void forEach(ObjLongConsumer<String> reader) {
        counts.forEach((name, count) -> reader.accept(name, count.sum()));
    }
}
