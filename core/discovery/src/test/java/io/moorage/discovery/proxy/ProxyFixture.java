package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.discovery.catalog.FakeMasters;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.testing.Ports;
import io.moorage.testing.TestCertificate;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A proxy in front of one instance, whose side of each connection the test plays itself. */
final class ProxyFixture implements AutoCloseable {
    static final Duration LONG = Duration.ofSeconds(50);
    static final ProxyConfig.Timeouts PATIENT = new ProxyConfig.Timeouts(LONG, LONG, LONG);
    static final String GET = "GET / HTTP/1.1|Host: web.test||";
    static final String OK = "HTTP/1.1 200 OK|Content-Length: 2||ok";

    private static final int READ_MILLIS = 20_000;
    private static final JsonMapper JSON = new JsonMapper();

    final FakeMasters masters = new FakeMasters();
    final AtomicInteger keyRequests = new AtomicInteger();
    final AtomicInteger challengePolls = new AtomicInteger();
    /** Holding it delays the responses about certificates. */
    final ReentrantLock slowCertificates = new ReentrantLock();

    final int tcpPort = Ports.free();
    final StringWriter accessLog = new StringWriter();
    final RequestLog log = new RequestLog(Optional.of(accessLog));
    final ServiceProxy proxy;
    /** That of the instance, from the next {@link #serve} on. */
    String release = "";

    private final ServerSocket instance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new ArrayList<>();
    private final Map<String, Map<String, Object>> certificates = new ConcurrentHashMap<>();

    private volatile Optional<Map<String, Object>> challenges = Optional.empty();

    ProxyFixture(TrustedClients trusted, ProxyConfig.Timeouts timeouts) throws IOException {
        instance.setSoTimeout(READ_MILLIS);
        proxy = ServiceProxy.start(config(Set.of(), trusted, timeouts), Client::new, log);
        serve();
    }

    private final class Client implements MasterApi {
        @Override
        public JsonNode send(String method, String path) throws IOException {
            return ProxyFixture.this.send(method, path);
        }

        @Override
        public JsonNode put(String path, JsonNode body) throws IOException {
            return masters.put(path, body);
        }
    }

    static ProxyConfig config(Set<String> groups, TrustedClients trusted, ProxyConfig.Timeouts timeouts) {
        var https = Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return new ProxyConfig("127.0.0.1", 0, https, port -> true, groups, trusted, timeouts);
    }

    /** Without routes, the instance gets all of {@code web.test}. Its address is a name, as that of many agents is. */
    void serve(Service.HostRoute... routes) throws IOException {
        serve(false, List.of(), routes);
    }

    void serve(boolean http, List<String> allowed, Service.HostRoute... routes) throws IOException {
        var backends = List.of(new Service.Backend("one", "localhost", instance.getLocalPort(), release, false));
        var port = new Service.Port(tcpPort, http, List.of("web.test"), List.of(), backends, List.of(routes), allowed);
        masters.serve(new Service("/web", List.of(port), List.of(), 0));
        proxy.poll();
    }

    /** Returns the one instance under this key. */
    Service.Backend backend(String key, boolean http2) {
        return new Service.Backend(key, "127.0.0.1", instance.getLocalPort(), "", http2);
    }

    void serve(Scale scale, Service.Backend... backends) throws IOException {
        var port = new Service.Port(0, true, List.of("web.test"), List.of(), List.of(backends), List.of(), List.of());
        masters.serve(new Service("/web", List.of(port), List.of(), 0, List.of(), scale, false));
        proxy.poll();
    }

    /** Returns the instance whose connections {@link #accept} returns. */
    Service.Backend backend() {
        return new Service.Backend("one", "127.0.0.1", instance.getLocalPort());
    }

    void offer(String host, String role, TestCertificate own) throws IOException, GeneralSecurityException {
        var base64 = Base64.getEncoder();
        var chain = List.of(base64.encodeToString(own.certificate().getEncoded()));
        var key = base64.encodeToString(own.key().getEncoded());
        certificates.put(host, Map.of("host", host, "role", role, "digest", own.serial(), "chain", chain, "key", key));
        proxy.pollCertificates();
    }

    void offerInvalid(String host, String role) throws IOException {
        certificates.put(host, Map.of("host", host, "role", role, "problem", "It has expired."));
        proxy.pollCertificates();
    }

    /** Makes the host's certificate one that the masters order, with an open challenge. */
    void order(String host, String token) throws IOException {
        var state = new HashMap<>(certificates.getOrDefault(host, Map.of("host", host, "problem", "Pending.")));
        state.put("acme", Map.of());
        certificates.put(host, state);
        challenges = Optional.of(Map.of(
                "automatic",
                true,
                "challenges",
                List.of(Map.of("host", host, "token", token, "response", token + ".key"))));
        proxy.pollChallenges();
        proxy.pollCertificates();
    }

    private JsonNode send(String method, String path) throws IOException {
        if (path.startsWith(ChallengeFeed.PATH)) {
            challengePolls.incrementAndGet();
        }
        if (path.startsWith(ChallengeFeed.PATH) && challenges.isPresent()) {
            return JSON.valueToTree(challenges.get());
        }
        if (!path.startsWith(HostCertificates.PATH)) {
            return masters.send(method, path);
        }
        slowCertificates.lock();
        try {
            return certificate(method, path);
        } finally {
            slowCertificates.unlock();
        }
    }

    private JsonNode certificate(String method, String path) {
        if (method.equals("GET")) {
            return JSON.valueToTree(Map.of("certificates", certificates.values()));
        }
        keyRequests.incrementAndGet();
        return JSON.valueToTree(certificates.get(path.substring(path.indexOf('=') + 1)));
    }

    Peer http(String request) throws IOException {
        return connect(proxy.httpPort()).send(request);
    }

    Http2Peer http2() throws IOException {
        return Http2Peer.client(connect(proxy.httpPort()));
    }

    Peer connect(int port) throws IOException {
        return peer(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** An empty name sends no SNI. */
    Peer https(SSLContext context, String name, String protocol, String... applications) throws IOException {
        var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", proxy.httpsPort());
        var parameters = socket.getSSLParameters();
        parameters.setServerNames(name.isEmpty() ? List.of() : List.of(new SNIHostName(name)));
        parameters.setProtocols(new String[] {protocol});
        parameters.setApplicationProtocols(applications);
        socket.setSSLParameters(parameters);
        var peer = peer(socket);
        socket.startHandshake();
        return peer;
    }

    /** Returns the next connection that the proxy opens to the instance. */
    Peer accept() throws IOException {
        return peer(instance.accept());
    }

    private Peer peer(Socket socket) throws IOException {
        sockets.add(socket);
        socket.setSoTimeout(READ_MILLIS);
        socket.setTcpNoDelay(true);
        return new Peer(socket);
    }

    @Override
    public void close() throws IOException {
        instance.close();
        for (var socket : sockets) {
            socket.close();
        }
        proxy.close();
        log.close();
    }
}
