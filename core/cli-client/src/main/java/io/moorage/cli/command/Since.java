package io.moorage.cli.command;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.text.Words;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** Reads the value of {@code --since}. */
public final class Since {
    public static final String DESCRIPTION = "an age such as 90m or 2d, a UTC date, or an ISO time";

    private Since() {}

    public static Instant parse(String text, Instant now) {
        try {
            var at = Words.parsedDuration(text)
                    .map(now::minus)
                    .orElseGet(() -> text.contains("T")
                            ? OffsetDateTime.parse(text).toInstant()
                            : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant());
            if (at.isBefore(now.plus(Duration.ofDays(1)))) {
                return at.isBefore(Instant.EPOCH) ? Instant.EPOCH : at;
            }
        } catch (DateTimeException invalid) {
            // The error below says what is valid.
        }
        throw FailedException.usage(
                "Invalid value for --since: '%s'.".formatted(text),
                "Expected a time in the past: " + DESCRIPTION + ".",
                "Example: --since 2h");
    }
}
