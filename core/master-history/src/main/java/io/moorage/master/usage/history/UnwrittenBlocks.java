package io.moorage.master.usage.history;

import io.moorage.master.usage.UsageSums;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The recorded blocks that are not on the disk yet. While it is full, other masters download them from here. Their
 * resolution's retention limits their number. Thread-safe.
 */
final class UnwrittenBlocks {
    private final Map<Block, byte[]> contents = new ConcurrentHashMap<>();

    void add(Block block, UsageSums sums) throws IOException {
        sums.limit(UsageStore.NAMES_MAX);
        contents.put(block, BlockFile.encode(sums));
    }

    Map<Block, byte[]> all() {
        return Map.copyOf(contents);
    }

    /** Keeps the blocks that cannot be written for the next attempt. */
    void writeTo(UsageStore store, long now) throws IOException {
        contents.keySet().removeIf(block -> !block.resolution().keeps(block.from(), now));
        for (var block : all().entrySet()) {
            store.write(block.getKey(), block.getValue());
            contents.remove(block.getKey());
        }
    }
}
