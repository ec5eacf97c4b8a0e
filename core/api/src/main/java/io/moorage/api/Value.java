package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** An immutable resource or attribute value of one of the four Mesos types: scalar, ranges, set or text. */
@Stable
public sealed interface Value {
    /**
     * A fixed-point amount with three decimal places, as in Mesos. Arithmetic is exact: 0.1 + 0.2 equals 0.3.
     *
     * @param thousandths the amount multiplied by 1,000
     */
    @TypeName("Scalar")
    record Scalar(long thousandths) implements Value {
        /** The maximum amount of one resource, 9 * 10^12 units. The limit keeps cluster-wide sums exact. */
        public static final double UNITS_MAX = 9e12;

        /** Returns the given amount, rounded half up to thousandths. */
        public static Scalar of(double units) {
            if (!(Math.abs(units) <= UNITS_MAX)) {
                throw new IllegalArgumentException(
                        "A scalar must be between -%1$s and %1$s; got %2$s.".formatted(UNITS_MAX, units));
            }
            return new Scalar(Math.round(units * 1000));
        }

        public double units() {
            return thousandths / 1000.0;
        }

        @Override
        public String toString() {
            return BigDecimal.valueOf(thousandths, 3).stripTrailingZeros().toPlainString();
        }
    }

    /** A set of closed integer intervals. The constructor sorts them and merges those that overlap or touch. */
    @TypeName("Ranges")
    record Ranges(List<Range> ranges) implements Value {
        public Ranges {
            ranges = isCoalesced(ranges) ? List.copyOf(ranges) : coalesce(ranges);
        }

        public static Ranges of(long begin, long end) {
            return new Ranges(List.of(new Range(begin, end)));
        }

        /** Returns the number of integers in the ranges. */
        public long count() {
            long count = 0;
            for (var range : ranges) {
                count += range.count();
            }
            return count;
        }

        private static boolean isCoalesced(List<Range> ranges) {
            long beginMin = 0;
            for (var range : ranges) {
                if (range.begin() < beginMin) {
                    return false;
                }
                beginMin = range.end() + 2;
            }
            return true;
        }

        private static List<Range> coalesce(List<Range> ranges) {
            var sorted = new ArrayList<>(ranges);
            sorted.sort(Comparator.comparingLong(Range::begin));
            var joined = new ArrayList<Range>(sorted.size());
            for (var range : sorted) {
                var last = joined.isEmpty() ? null : joined.get(joined.size() - 1);
                if (last != null && range.begin() <= last.end() + 1) {
                    joined.set(joined.size() - 1, new Range(last.begin(), Math.max(last.end(), range.end())));
                } else {
                    joined.add(range);
                }
            }
            return List.copyOf(joined);
        }

        @Override
        public String toString() {
            var text = new StringBuilder("[");
            for (var range : ranges) {
                text.append(text.length() == 1 ? "" : ", ")
                        .append(range.begin())
                        .append('-')
                        .append(range.end());
            }
            return text.append(']').toString();
        }
    }

    /** An integer interval that includes both ends. */
    record Range(long begin, long end) {
        public Range {
            if (begin < 0 || end < begin || end > Integer.MAX_VALUE) {
                throw new IllegalArgumentException(
                        "A range must satisfy 0 <= begin <= end <= 2147483647; got %d to %d.".formatted(begin, end));
            }
        }

        public long count() {
            return end - begin + 1;
        }
    }

    /** A sorted set of strings, corresponding to Mesos' SET. */
    @TypeName("Items")
    record Items(SortedSet<String> items) implements Value {
        public Items {
            items = Collections.unmodifiableSortedSet(new TreeSet<>(items));
        }

        @Override
        public String toString() {
            return "{" + String.join(",", items) + "}";
        }
    }

    /** A text value, allowed only for attributes. */
    @TypeName("Text")
    record Text(String text) implements Value {
        @Override
        public String toString() {
            return text;
        }
    }
}
