package io.moorage.master.usage.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The identity of a stored file, which lies within one interval of its resolution.
 *
 * @param from the first recorded time, in epoch milliseconds
 * @param to the end of the recorded time, exclusive
 * @param recordedMillis less than the span if there was no leader for a while
 */
public record Block(Resolution resolution, long from, long to, long recordedMillis) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,5})s-(\\d{1,15})-(\\d{1,15})-(\\d{1,9})\\.zip");

    /** Returns the block with that file name, or empty if the name is not one of ours. */
    static Optional<Block> parse(String name) {
        var parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long from = Long.parseLong(parts.group(2));
        long to = Long.parseLong(parts.group(3));
        long recorded = Long.parseLong(parts.group(4));
        return Stream.of(Resolution.values())
                .filter(resolution -> recorded > 0 && recorded <= to - from && to <= resolution.end(from))
                .map(resolution -> new Block(resolution, from, to, recorded))
                .filter(block -> block.fileName().equals(name))
                .findFirst();
    }

    /** Returns the block that sums disjoint blocks, which are in chronological order. */
    static Block covering(Resolution resolution, List<Block> parts) {
        return new Block(
                resolution,
                parts.getFirst().from,
                parts.getLast().to,
                parts.stream().mapToLong(Block::recordedMillis).sum());
    }

    /**
     * Selects blocks that do not overlap, preferring those that record more, and returns them in chronological order.
     * Every sum starts here, so no instant counts twice, even if two leaders recorded it.
     */
    static List<Block> disjoint(Stream<Block> candidates) {
        var chosen = new TreeMap<Long, Block>();
        candidates
                .sorted(Comparator.comparingLong(Block::recordedMillis)
                        .thenComparing(Block::resolution)
                        .thenComparingLong(Block::from)
                        .reversed())
                .forEachOrdered(block -> {
                    var before = chosen.lowerEntry(block.to);
                    if (before == null || before.getValue().to <= block.from) {
                        chosen.put(block.from, block);
                    }
                });
        return List.copyOf(chosen.values());
    }

    String fileName() {
        return resolution.millis() / 1000 + "s-" + from + "-" + to + "-" + recordedMillis + ".zip";
    }

    /** Returns whether this block makes the other one useless. */
    boolean supersedes(Block other) {
        return resolution == other.resolution
                && from < other.to
                && other.from < to
                && recordedMillis > other.recordedMillis;
    }
}
