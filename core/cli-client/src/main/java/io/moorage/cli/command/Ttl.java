package io.moorage.cli.command;

import io.moorage.cli.client.FailedException;
import io.moorage.workload.format.Units;
import java.time.Duration;

/** The value of {@code --ttl}, such as {@code 30m}, {@code 1.5h} or {@code 7d}. */
public final class Ttl {
    private Ttl() {}

    public static Duration parse(String text) {
        return Units.duration(text)
                .orElseThrow(() -> FailedException.usage(
                        "Invalid duration '%s'.".formatted(text),
                        "Expected a number followed by s, m, h or d.",
                        "--ttl 30m, 12h or 7d"));
    }
}
