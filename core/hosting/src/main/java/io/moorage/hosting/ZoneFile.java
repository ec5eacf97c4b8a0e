package io.moorage.hosting;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the offsets of a TZif file of version 2 or later (RFC 9636). It does not distinguish standard from daylight time. */
final class ZoneFile {
    private static final int MAGIC = 0x545a6966;
    private static final int COUNTS_OFFSET = 20;
    private static final int TYPE_BYTES = 6;

    /** Some files start with a transition that is billions of years ago. */
    private static final long SECOND_MIN = -100_000_000_000L;

    /** The footer's yearly rule is expanded, because Java's rules cannot express all of its times of day. */
    private static final int YEAR_MAX = 2400;

    private static final String NAME = "(?:<[^>]+>|[A-Za-z]+)";
    private static final String TIME = "([-+]?\\d{1,3}(?::\\d\\d){0,2})";
    private static final String CHANGE = ",M(\\d\\d?)\\.([1-5])\\.([0-6])(?:/" + TIME + ")?";
    private static final Pattern FOOTER =
            Pattern.compile("\n(?:" + NAME + TIME + "(?:" + NAME + TIME + "?" + CHANGE + CHANGE + ")?)?\n");

    private record Header(int utFlags, int standardFlags, int leaps, int times, int types, int characters) {
        static Header read(ByteBuffer in) {
            int start = in.position();
            if (in.getInt() != MAGIC || in.get() < '2') {
                throw new IllegalArgumentException("wrong header");
            }
            in.position(start + COUNTS_OFFSET);
            return new Header(in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt());
        }

        int dataBytes(int timeBytes) {
            return times * (timeBytes + 1)
                    + types * TYPE_BYTES
                    + characters
                    + leaps * (timeBytes + Integer.BYTES)
                    + standardFlags
                    + utFlags;
        }
    }

    private ZoneFile() {}

    static ZoneRules parse(byte[] file) throws IOException {
        try {
            var in = ByteBuffer.wrap(file);
            int oldBytes = Header.read(in).dataBytes(Integer.BYTES);
            var header = Header.read(in.position(in.position() + oldBytes));
            int times = in.position();
            int indices = times + header.times() * Long.BYTES;
            int types = indices + header.times();
            var offsets = new TreeMap<Long, Integer>();
            offsets.put(SECOND_MIN, in.getInt(types));
            for (int i = 0; i < header.times(); i++) {
                offsets.put(
                        Math.max(SECOND_MIN, in.getLong(times + i * Long.BYTES)),
                        in.getInt(types + Byte.toUnsignedInt(in.get(indices + i)) * TYPE_BYTES));
            }
            int footer = times + header.dataBytes(Long.BYTES);
            extend(offsets, new String(file, footer, file.length - footer, StandardCharsets.US_ASCII));
            return rules(offsets);
        } catch (IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException
                | DateTimeException e) {
            throw new IOException("not a supported TZif file (%s)".formatted(e.getMessage()), e);
        }
    }

    /** Adds the changes after the last listed one. The footer counts offsets westward, as POSIX does. */
    private static void extend(NavigableMap<Long, Integer> offsets, String footer) {
        var rule = FOOTER.matcher(footer);
        if (!rule.matches()) {
            throw new IllegalArgumentException("unknown rule");
        }
        if (rule.group(3) == null) {
            return;
        }
        int standard = -seconds(rule.group(1), 0);
        int daylight = -seconds(rule.group(2), -standard - 3600);
        long last = offsets.lastKey();
        int firstYear = LocalDateTime.ofEpochSecond(last, 0, ZoneOffset.UTC).getYear();
        var later = new TreeMap<Long, Integer>();
        for (int year = firstYear; year <= YEAR_MAX; year++) {
            later.put(localSecond(rule, 3, year) - standard, daylight);
            later.put(localSecond(rule, 7, year) - daylight, standard);
        }
        offsets.putAll(later.tailMap(last, false));
    }

    /** Reads month, week, weekday and time from four consecutive groups. Week 5 is the last. */
    private static long localSecond(Matcher rule, int group, int year) {
        int week = Integer.parseInt(rule.group(group + 1));
        var weekday = DayOfWeek.SUNDAY.plus(Integer.parseInt(rule.group(group + 2)));
        var day = LocalDate.of(year, Integer.parseInt(rule.group(group)), 1)
                .with(TemporalAdjusters.dayOfWeekInMonth(week == 5 ? -1 : week, weekday));
        return day.atStartOfDay().toEpochSecond(ZoneOffset.UTC) + seconds(rule.group(group + 3), 2 * 3600);
    }

    private static int seconds(@Nullable String time, int otherwise) {
        if (time == null) {
            return otherwise;
        }
        var parts = (time + ":0:0").split(":", -1);
        int seconds = Math.abs(Integer.parseInt(parts[0])) * 3600
                + Integer.parseInt(parts[1]) * 60
                + Integer.parseInt(parts[2]);
        return time.startsWith("-") ? -seconds : seconds;
    }

    private static ZoneRules rules(NavigableMap<Long, Integer> offsets) {
        var first = ZoneOffset.ofTotalSeconds(offsets.firstEntry().getValue());
        var transitions = new ArrayList<ZoneOffsetTransition>();
        var before = first;
        for (var change : offsets.entrySet()) {
            var after = ZoneOffset.ofTotalSeconds(change.getValue());
            if (!after.equals(before)) {
                transitions.add(ZoneOffsetTransition.of(
                        LocalDateTime.ofEpochSecond(change.getKey(), 0, before), before, after));
            }
            before = after;
        }
        return ZoneRules.of(first, first, transitions, transitions, List.of());
    }
}
