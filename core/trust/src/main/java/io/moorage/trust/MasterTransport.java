package io.moorage.trust;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens the blocking requests of commands, agents and proxies to a master. It uses the JDK's old HttpURLConnection: its first request
 * takes 45-110 ms of a command's time, the newer HttpClient's 350-500 ms on the same machine.
 *
 * @param sockets trust the cluster's masters, and are needed only for TLS; without them, the Java runtime's authorities count
 * @param direct whether to ignore the JVM's proxy settings
 */
public record MasterTransport(Supplier<Optional<SSLSocketFactory>> sockets, boolean direct) {
    private static final int CONNECT_MILLIS_MAX = 5_000;

    private static final List<String> PROXY_PROPERTIES =
            List.of("http.proxyHost", "https.proxyHost", "socksProxyHost", "java.net.useSystemProxies");

    private static volatile boolean bareSockets;

    /** Makes this process send its reads as {@link SocketGet}, unless the JVM is told to use a proxy. */
    public static void preferBareSockets() {
        bareSockets = PROXY_PROPERTIES.stream().allMatch(name -> System.getProperty(name) == null);
    }

    /** Prepares a request. It follows no redirect, which would take the token along to whatever that names. */
    public HttpURLConnection open(String method, String url, Optional<String> token, int silenceMillisMax)
            throws IOException {
        var connection = connection(method, URI.create(url));
        connection.setRequestMethod(method);
        connection.setConnectTimeout(CONNECT_MILLIS_MAX);
        connection.setReadTimeout(silenceMillisMax);
        connection.setInstanceFollowRedirects(false);
        if (token.isPresent()) {
            connection.setRequestProperty("Authorization", "Bearer " + token.get());
        }
        return connection;
    }

    private HttpURLConnection connection(String method, URI target) throws IOException {
        boolean secure = target.getScheme().equals("https");
        var factory = secure ? sockets.get() : Optional.<SSLSocketFactory>empty();
        // Without a factory, the JDK's client must check the host name.
        if (bareSockets && method.equals("GET") && target.getHost() != null && secure == factory.isPresent()) {
            return new SocketGet(target, factory.orElse(null));
        }
        var url = target.toURL();
        var connection = (HttpURLConnection) (direct ? url.openConnection(Proxy.NO_PROXY) : url.openConnection());
        if (connection instanceof HttpsURLConnection tls && factory.isPresent()) {
            tls.setSSLSocketFactory(factory.get());
            // The certificate identifies a master by its role, not by its host name.
            tls.setHostnameVerifier((name, session) -> true);
        }
        return connection;
    }

    /** Makes the handshake of a connection with TLS, and returns the server's chain. */
    public static Certificate[] serverCertificates(HttpURLConnection connection) throws IOException {
        connection.connect();
        return connection instanceof SocketGet bare
                ? bare.serverCertificates()
                : ((HttpsURLConnection) connection).getServerCertificates();
    }

    /** Connects, and returns the stream for the request's body. */
    public static OutputStream body(HttpURLConnection connection, String type, long length) throws IOException {
        connection.setRequestProperty("Content-Type", type);
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(length);
        return connection.getOutputStream();
    }

    /** Returns the body of the response, whatever its status. */
    public static String text(HttpURLConnection connection) throws IOException {
        boolean failed = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (var in = failed ? connection.getErrorStream() : connection.getInputStream()) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
