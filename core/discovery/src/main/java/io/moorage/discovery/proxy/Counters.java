package io.moorage.discovery.proxy;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

/** Numbered counters, each created at its first use. Threads that count together get a cell each, so none waits. Thread-safe. */
final class Counters {
    private final AtomicReferenceArray<LongAdder> adders;

    Counters(int size) {
        adders = new AtomicReferenceArray<>(size);
    }

    void increment(int index) {
        if (adders.get(index) == null) {
            adders.compareAndSet(index, null, new LongAdder());
        }
        adders.get(index).increment();
    }

    long get(int index) {
        var adder = adders.get(index);
        return adder == null ? 0 : adder.sum();
    }

    /** Returns a count and resets it. A concurrent increment is in this result or in the next. */
    long take(int index) {
        var adder = adders.get(index);
        return adder == null ? 0 : adder.sumThenReset();
    }
}
