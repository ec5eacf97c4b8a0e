package io.moorage.server.options;

import io.moorage.master.settings.SettingType;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a positive size such as {@code 100MB} into bytes. Units are powers of 1024, as in Mesos and Docker. */
public final class ByteSize implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        return SettingType.SIZE
                .parse(text)
                .orElseThrow(() ->
                        new TypeConversionException("'%s' is not %s".formatted(text, SettingType.SIZE.expected())));
    }
}
