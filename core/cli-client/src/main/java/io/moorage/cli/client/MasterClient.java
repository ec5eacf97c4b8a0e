package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.trust.HostCertificates;
import io.moorage.trust.MasterTransport;
import io.moorage.trust.NativeCrypto;
import io.moorage.zookeeper.ZooKeeperAddress;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Requests of a command to the masters. */
public final class MasterClient {
    private static final int READ_MILLIS_MAX = 30_000;
    private static final int SLOW_READ_MILLIS_MAX = 300_000;
    /** Three heartbeats. A master that hangs, or whose host has vanished, does not close the connection. */
    private static final int EVENT_SILENCE_MILLIS_MAX = 45_000;

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration SEARCH_PAUSE = Duration.ofSeconds(2);

    private final String from;
    private final Optional<String> token;

    /** Replaces {@link #token} in each request. */
    private final Optional<TokenFile> tokenFile;

    private final Optional<Authorities> authorities;
    /** The masters to use in turn; another one is used after a connection fails, or if this one knows no leader. */
    private final List<MasterAddress> addresses;
    /** Whether the user gave the address without {@code http://} or {@code https://}. */
    private final boolean bare;

    private final AtomicInteger failures = new AtomicInteger();
    /** Keeps each request of a command from waiting for the same dead hosts while the cluster has no leader. */
    private volatile long nextSearchNanos = System.nanoTime();

    private volatile boolean releaseAccepted;
    private Optional<HttpClient> webSockets = Optional.empty();

    private Optional<Relay> relay = Optional.empty();

    /** @param from what named the address, for the message when nothing answers there */
    public MasterClient(MasterAddress address, String from) {
        this(address, from, Optional.empty());
    }

    /** @param token by which it says who it is; sent in a header, and to nobody else */
    public MasterClient(MasterAddress address, String from, Optional<String> token) {
        this(List.of(address), from, token, Optional.empty(), Optional.empty(), false);
    }

    private MasterClient(
            List<MasterAddress> addresses,
            String from,
            Optional<String> token,
            Optional<TokenFile> tokenFile,
            Optional<Authorities> authorities,
            boolean bare) {
        this.tokenFile = tokenFile;
        this.addresses = addresses;
        this.from = from;
        this.token = token;
        this.authorities = authorities;
        this.bare = bare;
        // A request that changes something is never sent twice behind our back.
        System.setProperty("sun.net.http.retryPost", "false");
        if (address().secure()) {
            HostCertificates.install();
        }
    }

    /** Returns a client with which a master reads from its own port. */
    public static MasterClient through(Relay relay, MasterAddress own) {
        var client = new MasterClient(own, "the master's own port");
        client.relay = Optional.of(relay);
        client.releaseAccepted = true;
        return client;
    }

    /** One that says in another way who it is. */
    public MasterClient bearing(String other) {
        requireTlsIfPublished();
        return bearing(Optional.of(other));
    }

    MasterClient bearing(Optional<String> other) {
        return new MasterClient(addresses, from, other, Optional.empty(), authorities, bare);
    }

    /** Returns a client that reads its token, if it has one, from the file for each request. */
    MasterClient rereading(Optional<TokenFile> file) {
        return new MasterClient(addresses, from, token, file.filter(any -> token.isPresent()), authorities, bare);
    }

    /** One that over https believes masters of these clusters. */
    public MasterClient believing(Authorities known) {
        return new MasterClient(addresses, from, token, tokenFile, Optional.of(known), bare);
    }

    /** Returns a client that uses TLS whenever it would send a token to another host. */
    MasterClient withoutScheme() {
        return new MasterClient(addresses, from, token, tokenFile, authorities, true);
    }

    /** Returns a client for requests that obtain a token. It uses TLS wherever a client with a token would. */
    public MasterClient expectingToken() {
        requireTlsIfPublished();
        return bare && !given().isLocal()
                ? failingOverTo(addresses.stream().map(MasterAddress::withTls).toList())
                : this;
    }

    private void requireTlsIfPublished() {
        if (ZooKeeperAddress.matches(from) && !given().secure()) {
            throw ZooKeeperLookup.withoutTls(given(), from);
        }
    }

    MasterClient failingOverTo(List<MasterAddress> all) {
        return new MasterClient(all, from, token, tokenFile, authorities, bare);
    }

    /** Returns a client that continues with those of the others that would get the same token in the same way. */
    MasterClient failingOverToAlike(List<MasterClient> others) {
        return failingOverTo(Stream.concat(Stream.of(this), others.stream())
                .filter(other -> other.token.equals(token)
                        && other.bare == bare
                        && other.address().secure() == address().secure())
                .map(MasterClient::given)
                .distinct()
                .toList());
    }

    /** Returns a client of another master, with the same scheme, token and trust. */
    MasterClient at(MasterAddress other) {
        return failingOverTo(List.of(address().secure() ? other.withTls() : other));
    }

    public MasterAddress address() {
        return assumesTls() ? given().withTls() : given();
    }

    public Optional<String> token() {
        return tokenFile.map(TokenFile::read).or(() -> token);
    }

    /** Returns the fingerprint of the only CA that this client accepts, if it is restricted to one. */
    public Optional<String> cluster() {
        return authorities.flatMap(Authorities::pinned);
    }

    private MasterAddress given() {
        return addresses.get(Math.floorMod(failures.get(), addresses.size()));
    }

    private boolean assumesTls() {
        return bare && token.isPresent() && !given().isLocal();
    }

    public Answer send(ApiRequest<?, ?> request) {
        return UnforwardedWrites.repeat(() -> ask(
                request.operation().method(),
                request.url(),
                request.body(),
                request.slow() ? SLOW_READ_MILLIS_MAX : READ_MILLIS_MAX));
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

    /** Streams a binary body, with a grant in place of the token if there is one. A failure to read it is an {@link UncheckedIOException}. */
    public Answer put(String path, Optional<String> grant, long length, Supplier<InputStream> body) {
        return UnforwardedWrites.repeat(() -> {
            var connection = open("PUT", path, SLOW_READ_MILLIS_MAX);
            grant.ifPresent(granted -> connection.setRequestProperty("Authorization", "Bearer " + granted));
            connection.setInstanceFollowRedirects(false);
            try (var in = body.get()) {
                RequestBody.stream(connection, length, in);
                return answer("PUT " + path, connection);
            } catch (IOException broken) {
                throw unreachable(broken);
            }
        });
    }

    /** Makes the next requests use connections with native cryptography, which is not worth its start-up time for small ones. */
    public void prepareForTransfer() {
        if (address().secure() && NativeCrypto.install()) {
            NativeCrypto.useSpareDirectory(Invocation.ofThisProcess().moorHome());
            // Open connections are reused only within one factory.
            authorities.ifPresent(Authorities::renewSockets);
            HttpsURLConnection.setDefaultSSLSocketFactory((SSLSocketFactory) SSLSocketFactory.getDefault());
        }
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

    Answer put(String path, JsonNode body, Duration timeout) {
        return ask("PUT", path, Optional.of(body), (int) timeout.toMillis());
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
        HttpURLConnection connection = open("GET", path, EVENT_SILENCE_MILLIS_MAX);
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
        prepareForTransfer();
        return bytes(open("POST", path, SLOW_READ_MILLIS_MAX), path, what, remedy);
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

    /** Streams a sandbox file; the path requests the given offset. */
    public FileStream fileStream(String path, long offset, String what, String remedy) {
        var connection = open("GET", path, READ_MILLIS_MAX);
        var in = bytes(connection, path, what, remedy);
        return new FileStream(
                connection.getHeaderFieldLong("x-moor-offset", offset),
                connection.getHeaderFieldLong("x-moor-size", Long.MAX_VALUE),
                in);
    }

    /** Opens a WebSocket. The path carries its own ticket, so no token is sent. */
    public WebSocket webSocket(String path, WebSocket.Listener listener) {
        try {
            return webSockets()
                    .newWebSocketBuilder()
                    .connectTimeout(Duration.ofMillis(READ_MILLIS_MAX))
                    .buildAsync(URI.create(address().url().replaceFirst("^http", "ws") + path), listener)
                    .join();
        } catch (CompletionException e) {
            throw unreachable(new IOException(e.getMessage(), e));
        }
    }

    /** A client has a thread of its own, so the connections of a forwarded port share one. */
    private synchronized HttpClient webSockets() {
        if (webSockets.isEmpty()) {
            prepareForTransfer();
            var client = HttpClient.newBuilder();
            authorities
                    .filter(known -> address().secure())
                    .flatMap(Authorities::context)
                    .ifPresent(client::sslContext);
            webSockets = Optional.of(client.build());
        }
        return webSockets.get();
    }

    /** Returns the response to a GET, and one of its headers. */
    public Map.Entry<Answer, Optional<String>> getWithHeader(String path, String name) {
        var connection = open("GET", path, READ_MILLIS_MAX);
        try {
            return Map.entry(answer("GET " + path, connection), Optional.ofNullable(connection.getHeaderField(name)));
        } catch (IOException broken) {
            throw unreachable(broken);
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
        return UnforwardedWrites.repeat(() -> ask(method, path, body, READ_MILLIS_MAX));
    }

    private Answer ask(String method, String path, Optional<JsonNode> body, int readMillisMax) {
        // An outdated master could misread a change. Successful reads need no second request.
        if (!method.equals("GET")) {
            checkRelease();
        }
        var answer = askCurrentMaster(method, path, body, readMillisMax);
        if (answer.notFound() || answer.invalid()) {
            checkRelease();
        }
        if (answer.unavailable()
                && answer.json().path("tryAnotherMaster").asBoolean()
                && System.nanoTime() - nextSearchNanos >= 0) {
            if (moveToReadyMaster()) {
                return askCurrentMaster(method, path, body, readMillisMax);
            }
            nextSearchNanos = System.nanoTime() + SEARCH_PAUSE.toNanos();
        }
        return answer;
    }

    private void checkRelease() {
        if (releaseAccepted) {
            return;
        }
        var version = askCurrentMaster("GET", "/moorage/v1/version", Optional.empty(), READ_MILLIS_MAX)
                .json();
        if (version.has("version") && PreviousRelease.isOlder(Json.texts(version.path("capabilities")))) {
            throw FailedException.refused(
                    "Cannot use the master at %s.".formatted(address()),
                    PreviousRelease.tooOld("It"),
                    "Until then, use the 'moor' command of its release.");
        }
        releaseAccepted = true;
    }

    private boolean moveToReadyMaster() {
        int current = failures.get();
        for (int next = current + 1; next < current + addresses.size(); next++) {
            if (failingOverTo(List.of(addresses.get(Math.floorMod(next, addresses.size()))))
                    .isReady()) {
                failures.set(next);
                return true;
            }
        }
        return false;
    }

    private boolean isReady() {
        try {
            return send("GET", "/moorage/v1/ready", READY_TIMEOUT).ok();
        } catch (FailedException unreachable) {
            return false;
        }
    }

    private Answer askCurrentMaster(String method, String path, Optional<JsonNode> body, int readMillisMax) {
        HttpURLConnection connection = open(method, path, readMillisMax);
        connection.setRequestProperty("Accept", "application/json, */*;q=0.5");
        try {
            if (body.isPresent()) {
                write(connection, "application/json", Json.compact(body.get()).getBytes(StandardCharsets.UTF_8));
            }
            return answer(method + " " + path, connection);
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    private static void write(HttpURLConnection connection, String type, byte[] body) throws IOException {
        connection.setRequestProperty(Request.NATIVE_CLIENT_HEADER, "cli");
        try (var out = MasterTransport.body(connection, type, body.length)) {
            out.write(body);
        }
    }

    private Answer answer(String request, HttpURLConnection connection) throws IOException {
        var text = relay.isPresent() ? relay.get().text(connection) : MasterTransport.text(connection);
        return new Answer(request, connection.getResponseCode(), Json.read(text), text);
    }

    private HttpURLConnection open(String method, String path, int readMillisMax) {
        try {
            if (relay.isPresent()) {
                return relay.get().open(method, address().url() + path, readMillisMax);
            }
            var connection = new MasterTransport(() -> authorities.flatMap(Authorities::sockets), false)
                    .open(method, address().url() + path, token(), readMillisMax);
            connection.setInstanceFollowRedirects(token.isEmpty());
            return connection;
        } catch (IOException broken) {
            throw unreachable(broken);
        }
    }

    private FailedException unreachable(IOException broken) {
        var error = new ConnectionError(address(), from, assumesTls()).of(broken);
        failures.incrementAndGet();
        return error;
    }
}
