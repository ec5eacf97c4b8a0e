package io.moorage.endpoints;

import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses response bodies, favouring speed over size. */
public final class Gzip {
    private Gzip() {}

    /** {@code gzip;q=0} says that it is not wanted: RFC 9110, section 12.5.3. */
    public static boolean wanted(HttpServerRequest request) {
        var accepted = request.getHeader("accept-encoding");
        return accepted != null
                && Arrays.stream(accepted.toLowerCase(Locale.ROOT).split(","))
                        .map(coding -> coding.replace(" ", ""))
                        .anyMatch(coding -> coding.matches("gzip(;q=(1(\\.0*)?|0\\.0*[1-9][0-9]*))?"));
    }

    public static byte[] compress(byte[] plain) {
        var bytes = new ByteArrayOutputStream();
        try (var zipped = new Quick(bytes)) {
            zipped.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Returns a stream that compresses into {@code bytes}, and closes it when it is closed. */
    public static OutputStream into(OutputStream bytes) throws IOException {
        return new Quick(bytes);
    }

    private static final class Quick extends GZIPOutputStream {
        private static final int BUFFER_BYTES = 16 << 10;

        Quick(OutputStream bytes) throws IOException {
            super(bytes, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
