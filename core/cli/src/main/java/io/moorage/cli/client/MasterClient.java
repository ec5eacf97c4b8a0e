package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.trust.HostCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * Requests to one master. It uses the JDK's old HttpURLConnection: its first request takes 45-110 ms of a verb's time, the
 * newer HttpClient's 350-500 ms on the same machine.
 */
public final class MasterClient {
    private static final int CONNECT_MILLIS_MAX = 5_000;
    private static final int READ_MILLIS_MAX = 30_000;
    private static final int DOWNLOAD_MILLIS_MAX = 300_000;

    private final MasterAddress address;
    private final String from;
    private final Optional<String> token;
    private final Optional<Authorities> authorities;

    /** @param from what named the address, for the message when nothing answers there */
    public MasterClient(MasterAddress address, String from) {
        this(address, from, Optional.empty());
    }

    /** @param token by which it says who it is; sent in a header, and to nobody else */
    public MasterClient(MasterAddress address, String from, Optional<String> token) {
        this(address, from, token, Optional.empty());
    }

    private MasterClient(
            MasterAddress address, String from, Optional<String> token, Optional<Authorities> authorities) {
        this.address = address;
        this.from = from;
        this.token = token;
        this.authorities = authorities;
        // A request that changes something is never sent twice behind our back.
        System.setProperty("sun.net.http.retryPost", "false");
        if (address.secure()) {
            HostCertificates.install();
        }
    }

    /** One that says in another way who it is. */
    public MasterClient bearing(String other) {
        return new MasterClient(address, from, Optional.of(other), authorities);
    }

    /** One that over https believes masters of these clusters. */
    public MasterClient believing(Authorities known) {
        return new MasterClient(address, from, token, Optional.of(known));
    }

    public MasterAddress address() {
        return address;
    }

    public Answer get(String path) {
        return ask("GET", path, Optional.empty());
    }

    public Answer post(String path, Optional<JsonNode> body) {
        return ask("POST", path, body);
    }

    public Answer put(String path, JsonNode body) {
        return ask("PUT", path, Optional.of(body));
    }

    public Answer delete(String path) {
        return ask("DELETE", path, Optional.empty());
    }

    /** Sends a request without a body, with its own read timeout. */
    Answer send(String method, String path, Duration timeout) {
        try {
            return answer(method + " " + path, open(method, path, (int) timeout.toMillis()));
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    /** Whether anything speaks HTTP there. */
    public boolean answers() {
        try {
            get("/health");
            return true;
        } catch (FailedException nobody) {
            return false;
        }
    }

    /** Events as they come, until closed. */
    public EventStream events(String path) {
        return events(path, "");
    }

    /** The same from a position on, the id of an event; empty for from now on. */
    public EventStream events(String path, String lastEventId) {
        HttpURLConnection connection = open("GET", path, 0);
        if (!lastEventId.isEmpty()) {
            connection.setRequestProperty("Last-Event-ID", lastEventId);
        }
        connection.setRequestProperty("Accept", "text/event-stream");
        try {
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                answer("GET " + path, connection)
                        .orFail("Cannot follow events.", "Run 'moor doctor' to diagnose the problem.");
            }
            return new EventStream(connection);
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    /** The bytes of an answer as they come; the caller closes them. */
    public InputStream bytes(String path, String what, String remedy) {
        return bytes(open("GET", path, 0), path, what, remedy);
    }

    /** Posts an empty request and streams the response, which the master may take minutes to prepare. */
    public InputStream download(String path, String what, String remedy) {
        return bytes(open("POST", path, DOWNLOAD_MILLIS_MAX), path, what, remedy);
    }

    private InputStream bytes(HttpURLConnection connection, String path, String what, String remedy) {
        try {
            if (connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
                answer(connection.getRequestMethod() + " " + path, connection).orFail(what, remedy);
            }
            return connection.getInputStream();
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    /** Reads a part of a sandbox file; the path requests the given offset. */
    public FilePart filePart(String path, long offset, String what, String remedy) {
        HttpURLConnection connection = open("GET", path, READ_MILLIS_MAX);
        try (var in = bytes(connection, path, what, remedy)) {
            return new FilePart(
                    connection.getHeaderFieldLong("x-moor-offset", offset),
                    connection.getHeaderFieldLong("x-moor-size", Long.MAX_VALUE),
                    Blob.of(in.readAllBytes()));
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    /** Opens a WebSocket. The path carries its own ticket, so no token is sent. */
    public WebSocket webSocket(String path, WebSocket.Listener listener) {
        var client = HttpClient.newBuilder();
        authorities
                .filter(known -> address.secure())
                .flatMap(Authorities::context)
                .ifPresent(client::sslContext);
        try {
            return client.build()
                    .newWebSocketBuilder()
                    .connectTimeout(Duration.ofMillis(READ_MILLIS_MAX))
                    .buildAsync(URI.create(address.url().replaceFirst("^http", "ws") + path), listener)
                    .join();
        } catch (CompletionException e) {
            throw unreachable(new IOException(e.getMessage(), e));
        }
    }

    /** One header of an answer; absent too when the answer is a refusal. */
    public Optional<String> header(String path, String name) {
        HttpURLConnection connection = open("GET", path, READ_MILLIS_MAX);
        try {
            Answer answer = answer("GET " + path, connection);
            return answer.ok() ? Optional.ofNullable(connection.getHeaderField(name)) : Optional.empty();
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    /** A path from segments that may hold anything. Slashes in them stay what they are: app ids have some. */
    public static String path(String... segments) {
        return Arrays.stream(segments)
                .flatMap(segment -> Arrays.stream(segment.split("/", -1)))
                .filter(part -> !part.isEmpty())
                .map(part -> "/" + query(part))
                .collect(Collectors.joining());
    }

    public static String query(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Answer ask(String method, String path, Optional<JsonNode> body) {
        HttpURLConnection connection = open(method, path, READ_MILLIS_MAX);
        connection.setRequestProperty("Accept", "application/json, */*;q=0.5");
        try {
            if (body.isPresent()) {
                byte[] bytes = Json.compact(body.get()).getBytes(StandardCharsets.UTF_8);
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                connection.setFixedLengthStreamingMode(bytes.length);
                try (var out = connection.getOutputStream()) {
                    out.write(bytes);
                }
            }
            return answer(method + " " + path, connection);
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    private static Answer answer(String request, HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        InputStream stream = status >= HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getErrorStream()
                : connection.getInputStream();
        String text = "";
        if (stream != null) {
            try (stream) {
                text = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
        return new Answer(request, status, Json.read(text), text);
    }

    private HttpURLConnection open(String method, String path, int readMillisMax) {
        try {
            var connection =
                    (HttpURLConnection) URI.create(address.url() + path).toURL().openConnection();
            if (address.secure()) {
                believe((HttpsURLConnection) connection);
            }
            connection.setRequestMethod(method);
            connection.setConnectTimeout(CONNECT_MILLIS_MAX);
            connection.setReadTimeout(readMillisMax);
            // A redirect would take the token along to whatever it names.
            connection.setInstanceFollowRedirects(token.isEmpty());
            token.ifPresent(known -> connection.setRequestProperty("Authorization", "Bearer " + known));
            return connection;
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    private void believe(HttpsURLConnection connection) {
        authorities.flatMap(Authorities::sockets).ifPresent(sockets -> {
            connection.setSSLSocketFactory(sockets);
            // The certificate says that it is a master; by which name it is reached says nothing.
            connection.setHostnameVerifier((name, session) -> true);
        });
    }

    private FailedException unreachable(IOException broken) {
        String why = switch (broken) {
            case java.net.ConnectException refused -> "Nothing is listening on %s (from %s).".formatted(address, from);
            case java.net.UnknownHostException unknown ->
                "Unknown host '%s' (from %s).".formatted(address.host(), from);
            case java.net.SocketTimeoutException slow ->
                "%s (from %s) did not respond within %d s."
                        .formatted(
                                address,
                                from,
                                Duration.ofMillis(READ_MILLIS_MAX).toSeconds());
            case SSLException unbelievable ->
                "Cannot establish a trusted connection to %s (from %s): %s. Run 'moor cluster authority' on that host and save the certificate in ~/.moor/authorities."
                        .formatted(address, from, unbelievable.getMessage());
            default ->
                "The connection to %s (from %s) failed: %s.%s"
                        .formatted(
                                address,
                                from,
                                broken.getMessage(),
                                address.secure()
                                        ? ""
                                        : " If the master uses a cluster secret, connect to https://%s."
                                                .formatted(address.authority()));
        };
        return new FailedException(
                ExitCode.UNREACHABLE,
                "Cannot reach a master.",
                why,
                "Start one with 'moor up', or specify another with --master HOST:PORT or MOOR_MASTER.");
    }
}
