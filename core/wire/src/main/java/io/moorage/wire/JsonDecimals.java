package io.moorage.wire;

import java.math.BigDecimal;

/**
 * Decimal numbers as Mesos' JSON has them: the shortest digits that mean the same number, with {@code .0} behind a whole one,
 * and an exponent only below 10^-6 and from 10^21 on (RapidJSON's rule).
 */
public final class JsonDecimals {
    private static final int PLAIN_EXPONENT_MAX = 21;
    private static final int PLAIN_EXPONENT_MIN = -6;

    private JsonDecimals() {}

    /** What Mesos writes for the number, which is finite. */
    public static String format(double value) {
        if (value == 0) {
            return 1 / value < 0 ? "-0.0" : "0.0";
        }
        // Double.toString has the shortest digits (Raffaello Giulietti, "The Schubfach way to render doubles").
        var text = Double.toString(value);
        if (text.indexOf('E') < 0) {
            return text;
        }
        var shortest = new BigDecimal(text).stripTrailingZeros();
        int point = shortest.precision() - shortest.scale();
        if (point > PLAIN_EXPONENT_MAX || point <= PLAIN_EXPONENT_MIN) {
            return scientific(shortest, point - 1);
        }
        var plain = shortest.toPlainString();
        return shortest.scale() <= 0 ? plain + ".0" : plain;
    }

    private static String scientific(BigDecimal shortest, int exponent) {
        var digits = shortest.unscaledValue().abs().toString();
        return (shortest.signum() < 0 ? "-" : "")
                + digits.charAt(0)
                + (digits.length() > 1 ? "." + digits.substring(1) : "")
                + "e"
                + exponent;
    }
}
