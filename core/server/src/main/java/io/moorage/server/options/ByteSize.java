package io.moorage.server.options;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a positive size such as {@code 100MB} into bytes. Units are powers of 1024, as in Mesos and Docker. */
public final class ByteSize implements ITypeConverter<Long> {
    private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(B|[KMGT](?:I?B)?)");

    @Override
    public Long convert(String text) {
        var size = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (size.matches()) {
            long unit = 1L << (10 * "BKMGT".indexOf(size.group(2).charAt(0)));
            var bytes = new BigDecimal(size.group(1))
                    .multiply(BigDecimal.valueOf(unit))
                    .toBigInteger();
            if (bytes.signum() > 0 && bytes.bitLength() < Long.SIZE) {
                return bytes.longValue();
            }
        }
        throw new TypeConversionException(
                "'%s' is not a positive size with a unit, such as 512KB, 100MB or 2GB".formatted(text));
    }
}
