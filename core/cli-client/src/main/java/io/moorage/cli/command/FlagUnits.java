package io.moorage.cli.command;

import io.moorage.workload.format.Units;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for flags that take the durations and sizes of definitions. A bare number is in seconds or MiB. */
public final class FlagUnits {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[-+]?\\d{1,18}");
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,2})?");

    private FlagUnits() {}

    /** Reads a duration, rounded up to seconds. */
    public static final class LongSeconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return WHOLE_NUMBER.matcher(text).matches()
                    ? Long.valueOf(text)
                    : Units.duration(text)
                            .map(time -> time.plusMillis(999).toSeconds())
                            .orElseThrow(() -> invalid(text, "a duration such as 90s, 5m or 1h30m"));
        }
    }

    /** The same for a field of type {@code int}. */
    public static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return toInt(text, new LongSeconds().convert(text));
        }
    }

    /** Reads a size in MiB. */
    public static final class Mib implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return number(text)
                    .or(() -> Units.mib(text))
                    .orElseThrow(() -> invalid(text, "a size such as 512MiB or 2GiB"));
        }
    }

    /** Reads a size, rounded up to MiB. */
    public static final class WholeMib implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return toInt(text, (long) Math.ceil(new Mib().convert(text)));
        }
    }

    /** Reads the amount of a resource. Only memory and disk take a unit, so that Kubernetes' {@code cpus=500m} is an error. */
    public static Optional<Double> amount(String resource, String text) {
        return number(text).or(() -> resource.matches("mem|disk") ? Units.mib(text) : Optional.empty());
    }

    private static Optional<Double> number(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(Double.valueOf(text)) : Optional.empty();
    }

    private static int toInt(String text, long value) {
        if (value != (int) value) {
            throw new TypeConversionException("'%s' is out of range".formatted(text));
        }
        return (int) value;
    }

    private static TypeConversionException invalid(String text, String expected) {
        return new TypeConversionException("'%s' is not %s".formatted(text, expected));
    }
}
