package io.moorage.endpoints;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The sizes of a task's two logs over time, which tell when a line was written. A mark is the line {@code MILLIS STDOUT STDERR}.
 * The line {@code +MILLIS} before it has its span; 0.4 neither writes nor reads that. The console's {@code times.ts} also reads this format.
 */
public record LogMarks(List<Mark> marks) {
    /** The path under which an agent serves the marks of a sandbox. */
    public static final String FILE = ".moorage-log-times";

    /** The marks always fit in one read. */
    public static final int BYTES_MAX = 200 << 10;

    public static final LogMarks NONE = new LogMarks(List.of());

    private static final Pattern LINE =
            Pattern.compile("(?m)^(?:\\+(\\d{1,15})\n)?(\\d{1,18}) (\\d{1,18}) (\\d{1,18})\n");

    /**
     * The sizes in bytes at one time.
     *
     * @param spanMillis the output since the previous mark was written at most this long before {@code millis}; negative if unknown
     */
    public record Mark(long millis, long stdout, long stderr, long spanMillis) {
        public static final Mark START = new Mark(0, 0, 0);

        public Mark(long millis, long stdout, long stderr) {
            this(millis, stdout, stderr, -1);
        }

        public long size(String log) {
            return log.equals("stdout") ? stdout : stderr;
        }

        public String line() {
            return (spanMillis < 0 ? "" : "+" + spanMillis + "\n") + millis + " " + stdout + " " + stderr + "\n";
        }

        /** Returns a mark that also dates the output of an earlier one. */
        Mark including(Mark earlier) {
            if (spanMillis < 0 || earlier.spanMillis < 0 || earlier.millis > millis) {
                return new Mark(millis, stdout, stderr);
            }
            return new Mark(millis, stdout, stderr, Math.max(spanMillis, millis - earlier.millis + earlier.spanMillis));
        }
    }

    /** A line was completed at this time, or up to {@code precision} earlier. */
    public record Time(Instant at, Duration precision) {}

    /** Sets a log's sizes from before its last truncation to 0, so that sizes never decrease. */
    public LogMarks {
        var rising = new ArrayList<>(marks);
        for (int i = rising.size() - 2; i >= 0; i--) {
            var mark = rising.get(i);
            var next = rising.get(i + 1);
            rising.set(
                    i,
                    new Mark(
                            mark.millis,
                            mark.stdout > next.stdout ? 0 : mark.stdout,
                            mark.stderr > next.stderr ? 0 : mark.stderr,
                            mark.spanMillis));
        }
        marks = List.copyOf(rising);
    }

    /** Skips incomplete lines, and lines in a later format. */
    public static LogMarks parse(String text) {
        return new LogMarks(LINE.matcher(text)
                .results()
                .map(line -> new Mark(
                        Long.parseLong(line.group(2)),
                        Long.parseLong(line.group(3)),
                        Long.parseLong(line.group(4)),
                        line.group(1) == null ? -1 : Long.parseLong(line.group(1))))
                .toList());
    }

    public String text() {
        return marks.stream().map(Mark::line).collect(Collectors.joining());
    }

    /** Returns the last mark before a time. Everything written since then follows it. */
    public Mark before(Instant time) {
        return marks.stream()
                .takeWhile(mark -> mark.millis() < time.toEpochMilli())
                .reduce(Mark.START, (earlier, later) -> later);
    }

    /** Returns when a log reached a size. The first mark dates nothing, because earlier ones may be missing. */
    public Optional<Time> timeOf(String log, long size) {
        int index = -1 - Collections.binarySearch(marks, Mark.START, (mark, unused) -> mark.size(log) < size ? -1 : 1);
        if (index == 0 || index == marks.size() || marks.get(index).spanMillis < 0) {
            return Optional.empty();
        }
        var mark = marks.get(index);
        return Optional.of(new Time(Instant.ofEpochMilli(mark.millis), Duration.ofMillis(mark.spanMillis)));
    }

    /** Returns the text without some marks of the older half, chosen so that a time's error stays a small part of its age. */
    public String thinned() {
        int older = marks.size() / 2;
        var dropped = IntStream.range(1, older)
                .boxed()
                .filter(index -> index % 2 == 1)
                .sorted(Comparator.comparingDouble(this::errorWithout))
                .limit(older / 4 + 1)
                .collect(Collectors.toSet());
        return IntStream.range(0, marks.size())
                .filter(index -> !dropped.contains(index))
                .mapToObj(index -> dropped.contains(index - 1)
                        ? marks.get(index).including(marks.get(index - 1))
                        : marks.get(index))
                .map(Mark::line)
                .collect(Collectors.joining());
    }

    private double errorWithout(int index) {
        var next = marks.get(index + 1);
        double span =
                Math.max(next.including(marks.get(index)).spanMillis, Math.abs(next.millis - marks.get(index).millis));
        return span / (1 + Math.abs(marks.getLast().millis - next.millis));
    }

    /** Adds the new marks from the end of the same file. */
    public LogMarks followedBy(LogMarks end) {
        if (marks.isEmpty()) {
            return end;
        }
        var last = marks.getLast();
        var added = new ArrayList<>(
                end.marks.stream().dropWhile(mark -> mark.millis <= last.millis).toList());
        if (!added.isEmpty() && added.size() == end.marks.size()) {
            // Marks may be missing in between.
            added.set(0, added.getFirst().including(last));
        }
        added.addAll(0, marks);
        return new LogMarks(added);
    }

    /** Returns the marks for copies of the logs that start with this many other bytes, which have no time. */
    public LogMarks shifted(long stdoutBytes, long stderrBytes) {
        var shifted = new ArrayList<Mark>();
        var last = Mark.START;
        for (var mark : marks) {
            long stdout = mark.stdout == 0 ? 0 : stdoutBytes;
            long stderr = mark.stderr == 0 ? 0 : stderrBytes;
            if (stdout > last.stdout || stderr > last.stderr) {
                shifted.add(new Mark(mark.millis, Math.max(stdout, last.stdout), Math.max(stderr, last.stderr)));
            }
            last = new Mark(mark.millis, stdout + mark.stdout, stderr + mark.stderr, mark.spanMillis);
            shifted.add(last);
        }
        return new LogMarks(shifted);
    }
}
