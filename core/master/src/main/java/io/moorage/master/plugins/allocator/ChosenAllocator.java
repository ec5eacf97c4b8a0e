package io.moorage.master.plugins.allocator;

import io.moorage.api.PluginId;
import java.util.Locale;
import java.util.Optional;

/**
 * The allocator that an operator wants in place of the bundled one.
 *
 * @param sha256 that its zip must have, in hexadecimal digits; absent: whichever
 */
public record ChosenAllocator(PluginId id, Optional<String> sha256) {
    private static final String PIN = "@sha256:";

    /** Reads {@code NAME} or {@code NAME@sha256:DIGITS}. */
    public static ChosenAllocator parse(String text) {
        int pin = text.indexOf(PIN);
        if (pin < 0) {
            return new ChosenAllocator(new PluginId(text), Optional.empty());
        }
        var digits = text.substring(pin + PIN.length()).toLowerCase(Locale.ROOT);
        if (!digits.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException(
                    "'%s' must be followed by a SHA-256 of 64 hexadecimal digits, but '%s' has '%s'."
                            .formatted(PIN, text, digits));
        }
        return new ChosenAllocator(new PluginId(text.substring(0, pin)), Optional.of(digits));
    }
}
