package io.moorage.plugin.cpuset;

import java.util.Collection;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The list format of cpuset(7), such as {@code 0-3,8}. */
final class CpuList {
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,4})(?:-([0-9]{1,4}))?");

    private CpuList() {}

    static NavigableSet<Integer> parse(String text) {
        var cpus = new TreeSet<Integer>();
        for (var item : text.split(",", -1)) {
            var range = RANGE.matcher(item.strip());
            if (!range.matches()) {
                throw new IllegalArgumentException("expected CPU numbers and ranges, such as 2-5,8");
            }
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (last < first) {
                throw new IllegalArgumentException("range %s ends before it starts".formatted(range.group()));
            }
            IntStream.rangeClosed(first, last).forEach(cpus::add);
        }
        return cpus;
    }

    static String format(Collection<Integer> cpus) {
        return cpus.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
