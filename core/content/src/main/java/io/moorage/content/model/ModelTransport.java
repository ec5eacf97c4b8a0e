package io.moorage.content.model;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Sends one GET request, and follows no redirect. Blocks. */
public interface ModelTransport {
    Response get(URI url, Map<String, String> headers) throws IOException;

    /**
     * An open response.
     *
     * @param headers returns the value of a header, in any case
     */
    record Response(int status, Function<String, Optional<String>> headers, InputStream body, Closeable connection)
            implements Closeable {
        public Optional<String> header(String name) {
            return headers.apply(name);
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }
    }
}
