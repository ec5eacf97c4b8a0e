package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.mesos.Protos.Credential;

/** A client of the masters' JSON routes. It is public only for Spark's cluster mode, and is not part of libmesos. */
public final class JsonClient {
    private static final long PAUSE_MILLIS = 250;

    private final Map<String, String> environment = System.getenv();
    private final Map<String, String> headers = new HashMap<>();
    private final String masters;
    private final Duration timeout;

    /** A master's response. */
    public static final class Reply {
        public final int status;
        public final String body;

        private Reply(int status, String body) {
            this.status = status;
            this.body = body;
        }
    }

    /**
     * Creates a client.
     *
     * @param masters the masters' addresses, as for a scheduler driver
     */
    public JsonClient(String masters, Optional<Credential> credential, Duration timeout) {
        this.masters = masters;
        this.timeout = timeout;
        credential.ifPresent(login -> headers.put("Authorization", Subscription.authorization(login)));
    }

    /** Returns the CAs that this process trusts beyond the JVM's, as PEM text. */
    public static String authorities() throws IOException {
        return TrustedAuthorities.addedAsPem(System.getenv());
    }

    /**
     * Tries the masters in turn until one decides, so a request may arrive twice.
     *
     * @throws IOException if no master decides within the timeout
     */
    public Reply send(String method, String path, String body) throws IOException {
        try (MasterSource source = MasterAddresses.source(masters, !headers.isEmpty(), environment)) {
            source.start(replaced -> {});
            return send(source, method, path, body);
        }
    }

    private Reply send(MasterSource source, String method, String path, String body) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            IOException problem = new IOException("ZooKeeper names no usable master.");
            for (URI endpoint : source.endpoints()) {
                try {
                    return sendTo(endpoint, method, path, body, true);
                } catch (IOException e) {
                    problem = e;
                }
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new IOException(
                        "no master responded within " + timeout.toMillis() / 1000 + " s: " + problem, problem);
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for a master");
            }
        }
    }

    private Reply sendTo(URI endpoint, String method, String path, String body, boolean follow) throws IOException {
        try (HttpConnection connection = new HttpConnection(endpoint)) {
            connection.connect(environment);
            Response response = connection.json(method, path, headers, body.getBytes(UTF_8));
            int status = response.status();
            if (status == 307 && follow) {
                return sendTo(
                        MasterAddresses.redirect(endpoint, response.header("Location")), method, path, body, false);
            } else if (status == 307 || status == 429 || status >= 500) {
                throw new IOException(response.describe());
            }
            return new Reply(status, response.wholeText());
        }
    }
}
