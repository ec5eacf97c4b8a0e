package io.moorage.replay.trace;

import io.moorage.batch.model.JobLimits;
import io.moorage.replay.history.TextLines;
import io.moorage.replay.trace.JobList.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A reader of the Standard Workload Format of the Parallel Workloads Archive: comments that start with a semicolon, and one job
 * per line, with -1 for an unknown value.
 */
public final class SwfReader {
    public static final int PROCESSORS_MAX = 10_000_000;

    private static final int COLUMNS = 18;
    private static final long SUBMIT_MAX = 10_000_000_000L;
    private static final int QUOTED_CHARS_MAX = 40;
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern SIZE = Pattern.compile("(?i);\\s*(MaxProcs|MaxNodes)\\s*:\\s*(\\S++).*");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}(\\.\\d{0,18})?");

    private final Path file;
    private final List<Job> jobs = new ArrayList<>();
    private final Map<String, Long> sizes = new HashMap<>();
    private int line;
    private int records;

    private SwfReader(Path file) {
        this.file = file;
    }

    public static JobList read(Path file) {
        var reader = new SwfReader(file);
        try (var lines = TextLines.open(file, TraceTable.CHARS_MAX)) {
            for (var text = lines.next(); text.isPresent(); text = lines.next()) {
                reader.add(text.get().replace('\u00a0', ' ').strip());
            }
        } catch (IOException e) {
            throw TraceTable.unreadable(file, e);
        }
        return reader.list();
    }

    private void add(String text) {
        line++;
        var size = SIZE.matcher(text);
        if (size.matches()) {
            sizes.put(size.group(1).toLowerCase(Locale.ROOT), number(size.group(1), size.group(2), PROCESSORS_MAX));
        } else if (!text.isEmpty() && !text.startsWith(";")) {
            addJob(SPACES.split(text, -1));
        }
    }

    private void addJob(String[] values) {
        if (values.length != COLUMNS) {
            throw TraceTable.invalid(
                    file,
                    "Line %d must have %d values separated by spaces, or start with ';'; got %d."
                            .formatted(line, COLUMNS, values.length));
        }
        long submit = number("the submit time (column 2)", values[1], SUBMIT_MAX);
        long seconds = number("the run time (column 4)", values[3], JobLimits.SECONDS_MAX - 1);
        long allocated = number("the allocated processors (column 5)", values[4], PROCESSORS_MAX);
        long processors =
                allocated > 0 ? allocated : number("the requested processors (column 8)", values[7], PROCESSORS_MAX);
        long limit =
                Math.min(number("the requested time (column 9)", values[8], SUBMIT_MAX), JobLimits.SECONDS_MAX - 1);
        records++;
        if (submit >= 0 && seconds >= 0 && processors > 0) {
            jobs.add(new Job(submit, Math.max(1, seconds), (int) processors, limit));
        }
    }

    private long number(String name, String text, long max) {
        double value = NUMBER.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
        if (value == -1 || (value >= 0 && value <= max)) {
            return Math.round(value);
        }
        throw TraceTable.invalid(
                file,
                "Line %d: %s must be -1 or a number from 0 to %d; got '%s'."
                        .formatted(line, name, max, text.substring(0, Math.min(text.length(), QUOTED_CHARS_MAX))));
    }

    /** A node may have several processors, so only MaxProcs can make a job too large. */
    private JobList list() {
        long stated = sizes.getOrDefault("maxprocs", 0L);
        long largest = jobs.stream().mapToLong(Job::processors).max().orElse(0);
        int processors = (int) (stated > 0 ? stated : Math.max(largest, sizes.getOrDefault("maxnodes", 0L)));
        jobs.removeIf(job -> job.processors() > processors);
        if (jobs.isEmpty()) {
            throw TraceTable.invalid(file, "It has no job with a submit time, a run time and a size that fits.");
        }
        return new JobList(processors, jobs, records - jobs.size());
    }
}
