package io.moorage.workload.clock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Optional;

/** The two forms of a time in stored JSON: epoch milliseconds, and the ISO 8601 text of a {@code StateTable}. */
final class TimeFields {
    private static final int MILLIS_DIGITS = 13;
    private static final int YEAR_DIGITS = 4;
    private static final int DATE_LENGTH = "2000-01-01".length();
    private static final int SECONDS_LENGTH = "2000-01-01T00:00:00".length();

    private TimeFields() {}

    static Optional<Instant> read(JsonNode field) {
        if (field.isLong()) {
            return Optional.of(Instant.ofEpochMilli(field.longValue()));
        }
        try {
            // A longer year is a marker such as Instant.MAX.
            return field.isTextual() && field.textValue().indexOf('T') == DATE_LENGTH
                    ? Optional.of(Instant.parse(field.textValue()))
                    : Optional.empty();
        } catch (DateTimeParseException notATime) {
            return Optional.empty();
        }
    }

    /** Keeps the form of the field. */
    static void replace(ObjectNode parent, String name, Instant time) {
        if (parent.path(name).isTextual()) {
            parent.put(name, time.toString());
        } else {
            parent.put(name, time.toEpochMilli());
        }
    }

    /** Scans the bytes, which saves a failover from parsing every record twice. */
    static boolean mayHaveTimeAfter(Blob json, Instant latest) {
        byte[] bytes = json.toBytes();
        long latestMillis = latest.toEpochMilli();
        long number = 0;
        int digits = 0;
        for (int i = 0; i < bytes.length; i++) {
            boolean digit = bytes[i] >= '0' && bytes[i] <= '9';
            if (!digit && digits == MILLIS_DIGITS && number > latestMillis) {
                return true;
            }
            if (bytes[i] == '-' && digits == YEAR_DIGITS && isTextNotBefore(bytes, i - YEAR_DIGITS, latest)) {
                return true;
            }
            number = digit ? number * 10 + (bytes[i] - '0') : 0;
            digits = digit ? digits + 1 : 0;
        }
        return false;
    }

    private static boolean isTextNotBefore(byte[] bytes, int start, Instant latest) {
        int end = start + SECONDS_LENGTH;
        return end <= bytes.length
                && bytes[start + DATE_LENGTH] == 'T'
                && Arrays.compare(
                                bytes,
                                start,
                                end,
                                latest.toString().getBytes(StandardCharsets.US_ASCII),
                                0,
                                SECONDS_LENGTH)
                        >= 0;
    }
}
