package io.moorage.master.backup;

import io.moorage.api.ClusterId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a backup in a store, such as {@code 42-20260301T040000Z-9f3a61c0-1}.
 *
 * @param number orders all backups of one recovery key, whatever the clocks show
 * @param time only for people
 */
public record BackupName(long number, String time, Series series) {
    private static final Pattern TEXT =
            Pattern.compile("([1-9]\\d{0,14})-(\\d{8}T\\d{6}Z)-([0-9a-f]{8})-([1-9]\\d{0,14})");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * The backups of one registry. A cluster that is restored or starts empty begins a new series, and never deletes from another.
     *
     * @param cluster a hash of the cluster's ID
     * @param first the number of its first backup
     */
    public record Series(String cluster, long first) {
        static Series of(ClusterId cluster, long first) {
            return new Series(HexFormat.of().toHexDigits(cluster.value().hashCode()), first);
        }

        String text() {
            return cluster + "-" + first;
        }
    }

    static BackupName of(long number, Instant now, Series series) {
        return new BackupName(number, TIME.format(now), series);
    }

    static Optional<BackupName> parse(String text) {
        var parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new BackupName(
                        Long.parseLong(parts.group(1)),
                        parts.group(2),
                        new Series(parts.group(3), Long.parseLong(parts.group(4)))))
                : Optional.empty();
    }

    public String text() {
        return number + "-" + time + "-" + series.text();
    }
}
