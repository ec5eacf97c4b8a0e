package io.moorage.flink.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests to whichever master responds. All of them must be safe to repeat. Thread-safe. */
public final class Masters {
    private static final int CONNECT_MILLIS = 2_000;
    private static final long PAUSE_MILLIS = 100;
    private static final int MESSAGE_BYTES_MAX = 4096;

    private final Path access;
    private final AtomicInteger preferred = new AtomicInteger();
    private String authority = "";
    private Optional<SSLSocketFactory> sockets = Optional.empty();

    /** The body of a request, which is read again for each attempt. */
    public interface Body {
        long length() throws IOException;

        void writeTo(OutputStream out) throws IOException;
    }

    /** Reads a response. If it throws, the request is repeated. */
    public interface Reader<T> {
        T read(InputStream body) throws IOException;
    }

    /**
     * A request.
     *
     * @param path what follows {@code /moorage/v1/}
     * @param silence how long a master may send nothing before another one is tried
     */
    public record Request(String method, String path, Optional<Body> body, Duration silence) {}

    /** Uses the directory with the task's token, the masters' addresses and their authority. The agent renews these files. */
    public Masters(Path access) {
        this.access = access;
    }

    public static Masters ofThisTask() {
        return new Masters(Path.of(Task.variable("MESOS_SANDBOX"), ".moorage-access"));
    }

    public static String text(InputStream body) throws IOException {
        try (body) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    public static Body body(byte[] bytes) {
        return new Body() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                out.write(bytes);
            }
        };
    }

    /** Repeats a request until it succeeds, is rejected, or has failed for {@code patience}. */
    public <T> T send(Request request, Duration patience, Reader<T> reader) throws IOException {
        long start = System.nanoTime();
        while (true) {
            int index = preferred.get();
            try {
                var masters = file("masters").split(",", -1);
                return reader.read(attempt(masters[Math.floorMod(index, masters.length)], request));
            } catch (RejectedException e) {
                throw e;
            } catch (IOException e) {
                preferred.compareAndSet(index, index + 1);
                if (System.nanoTime() - start >= patience.toNanos()) {
                    throw new IOException("Cannot reach a leading master: " + e.getMessage(), e);
                }
                pause(PAUSE_MILLIS);
            }
        }
    }

    /** Sleeps, and reports an interruption as an I/O error. */
    public static void pause(long millis) throws InterruptedIOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private InputStream attempt(String master, Request request) throws IOException {
        var connection = (HttpURLConnection)
                URI.create(master + "/moorage/v1/" + request.path()).toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets());
        }
        connection.setRequestMethod(request.method());
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout((int) request.silence().toMillis());
        connection.setRequestProperty("Authorization", "Bearer " + file("token"));
        connection.setRequestProperty("Accept", "*/*");
        if (request.body().isPresent()) {
            connection.setRequestProperty(
                    "Content-Type", request.method().equals("POST") ? "application/json" : "application/octet-stream");
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(request.body().get().length());
            try (var out = connection.getOutputStream()) {
                request.body().get().writeTo(out);
            }
        }
        int status = connection.getResponseCode();
        if (status == 200) {
            return connection.getInputStream();
        }
        var message = message(connection);
        // A token that has expired during an outage is renewed after it.
        throw status >= 400 && status < 500 && status != 401 && status != 429
                ? new RejectedException(status, message)
                : new IOException(message);
    }

    private static String message(HttpURLConnection connection) throws IOException {
        var status = "status " + connection.getResponseCode();
        try (var body = connection.getErrorStream()) {
            return body == null
                    ? status
                    : Json.tree(new String(body.readNBytes(MESSAGE_BYTES_MAX), UTF_8))
                            .path("message")
                            .asText(status);
        } catch (UncheckedIOException notJson) {
            return status;
        }
    }

    private String file(String name) throws IOException {
        return Files.readString(access.resolve(name)).strip();
    }

    /** Connections are reused only while their factory is the same. */
    private synchronized SSLSocketFactory sockets() throws IOException {
        var current = file("authority.pem");
        if (sockets.isEmpty() || !current.equals(authority)) {
            sockets = Optional.of(trusting(current));
            authority = current;
        }
        return sockets.orElseThrow();
    }

    private static SSLSocketFactory trusting(String pem) throws IOException {
        try {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
                trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
            }
            var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(trusted);
            var context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("Cannot read the masters' certificate authority.", e);
        }
    }
}
