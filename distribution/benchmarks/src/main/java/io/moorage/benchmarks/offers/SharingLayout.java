package io.moorage.benchmarks.offers;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cores on which each side of {@code moor bench sharing} runs.
 *
 * @param name the prefix of the report's fields
 * @param workersMin the engine's workers that always run; there can be one for each of its cores
 */
record SharingLayout(String name, String title, List<Integer> engineCores, List<Integer> batchCores, int workersMin) {

    static SharingLayout partitions(List<Integer> cores) {
        int half = cores.size() / 2;
        return new SharingLayout(
                "static", "Static partitions", cores.subList(0, half), cores.subList(half, cores.size()), half);
    }

    static SharingLayout pool(List<Integer> cores) {
        return new SharingLayout("shared", "Shared pool", cores, cores, 0);
    }

    /** Parses a list in the kernel's format, such as {@code 0-2,4}. */
    static List<Integer> parseCores(String list) {
        return Stream.of(list.strip().split(",", -1))
                .map(range -> range.split("-", -1))
                .flatMap(ends -> IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .boxed())
                .toList();
    }
}
