package io.moorage.cli.command;

import io.moorage.cli.client.FailedException;
import java.time.Duration;

/** How long something is good, as people say it: {@code 90s}, {@code 30m}, {@code 12h}, {@code 7d}. */
public final class Ttl {
    private Ttl() {}

    public static Duration parse(String text) {
        if (text.matches("[0-9]{1,9}[smhd]")) {
            long number = Long.parseLong(text.substring(0, text.length() - 1));
            return switch (text.charAt(text.length() - 1)) {
                case 's' -> Duration.ofSeconds(number);
                case 'm' -> Duration.ofMinutes(number);
                case 'h' -> Duration.ofHours(number);
                default -> Duration.ofDays(number);
            };
        }
        throw FailedException.usage(
                "Invalid duration '%s'.".formatted(text),
                "Expected a number followed by s, m, h or d.",
                "--ttl 30m, 12h or 7d");
    }
}
