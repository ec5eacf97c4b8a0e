package io.moorage.master.archive;

import io.moorage.api.store.ObjectStore;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The objects of one task in the store, as of one listing. A log consists of parts named {@code stdout.OFFSET-END}, so that a late
 * write never replaces a part by a shorter one. The last part is {@code stdout.OFFSET.end}, and that of stderr is the last object
 * that is written. The empty object {@code stdout.start.OFFSET} marks where a file began again after it was truncated.
 */
record StoredTask(String directory, Map<String, Long> sizes) {
    static final List<String> LOGS = List.of("stdout", "stderr");
    static final String OUTPUTS = "outputs.tar";
    static final String OUTPUT_INDEX = "outputs.json";
    static final String LOG_TIMES = "times";
    static final String RECENT_LOG_TIMES = "times.recent";

    private static final Pattern PART = Pattern.compile("(\\w+)\\.(\\d{1,18})(?:-\\d+|(\\.end))?");
    private static final Pattern START = Pattern.compile("(\\w+)\\.start\\.(\\d{1,18})");
    private static final int NAME_LENGTH_MAX = 120;

    /** A range of a log. */
    record Part(String name, long offset, long size, boolean last) {
        long end() {
            return offset + size;
        }
    }

    static StoredTask list(ObjectStore store, TaskRun run) throws IOException {
        var directory = directory(run);
        var sizes = new HashMap<String, Long>();
        store.list(directory).forEach(entry -> sizes.put(entry.key().substring(directory.length() + 1), entry.size()));
        return new StoredTask(directory, sizes);
    }

    /** The hash covers the role, so a task that reuses an ID in another role has other objects. */
    static String directory(TaskRun run) {
        var identity = String.join(
                "\n",
                run.role(),
                run.frameworkId(),
                run.agentId(),
                run.id(),
                run.launchedAt().toString());
        var name = run.id().replaceAll("^\\.|[^A-Za-z0-9._-]", "_");
        try {
            var hash = MessageDigest.getInstance("SHA-256").digest(identity.getBytes(StandardCharsets.UTF_8));
            return "tasks/%s/%s-%s"
                    .formatted(
                            LocalDate.ofInstant(run.launchedAt(), ZoneOffset.UTC),
                            name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)),
                            HexFormat.of().formatHex(hash, 0, 16));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    static String partName(String log, long offset, long end, boolean last) {
        return "%s.%015d%s".formatted(log, offset, last ? ".end" : "-" + end);
    }

    static String startName(String log, long offset) {
        return log + ".start." + offset;
    }

    String key(String name) {
        return directory + "/" + name;
    }

    /** Returns the offset in the archived log at which the file in the sandbox starts. */
    long start(String log) {
        return sizes.keySet().stream()
                .map(START::matcher)
                .filter(name -> name.matches() && name.group(1).equals(log))
                .mapToLong(name -> Long.parseLong(name.group(2)))
                .max()
                .orElse(0);
    }

    /** Returns the parts of a log in order, without those that another one contains. They can overlap, and leave gaps where the log was trimmed. */
    List<Part> parts(String log) {
        var needed = new ArrayList<Part>();
        for (var part : allParts(log).reversed()) {
            if (needed.isEmpty() || part.offset() < needed.getLast().offset()) {
                needed.add(part);
            }
        }
        return needed.reversed();
    }

    List<Part> allParts(String log) {
        var parts = new ArrayList<Part>();
        sizes.forEach((name, size) -> {
            var part = PART.matcher(name);
            if (part.matches() && part.group(1).equals(log)) {
                parts.add(new Part(name, Long.parseLong(part.group(2)), size, part.group(3) != null));
            }
        });
        parts.sort(Comparator.comparingLong(Part::end).thenComparing(Part::last).thenComparingLong(Part::size));
        return parts;
    }

    long end(String log) {
        var parts = parts(log);
        return parts.isEmpty() ? 0 : parts.getLast().end();
    }

    boolean isWhole(String log) {
        var parts = parts(log);
        return !parts.isEmpty() && parts.getLast().last();
    }

    boolean isWhole() {
        return LOGS.stream().allMatch(this::isWhole);
    }
}
