package io.moorage.trust;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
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

    /** Prepares a request. It follows no redirect, which would take the token along to whatever that names. */
    public HttpURLConnection open(String method, String url, Optional<String> token, int silenceMillisMax)
            throws IOException {
        var target = URI.create(url).toURL();
        var connection = (HttpURLConnection) (direct ? target.openConnection(Proxy.NO_PROXY) : target.openConnection());
        if (connection instanceof HttpsURLConnection tls) {
            sockets.get().ifPresent(factory -> {
                tls.setSSLSocketFactory(factory);
                // The certificate identifies a master by its role, not by its host name.
                tls.setHostnameVerifier((name, session) -> true);
            });
        }
        connection.setRequestMethod(method);
        connection.setConnectTimeout(CONNECT_MILLIS_MAX);
        connection.setReadTimeout(silenceMillisMax);
        connection.setInstanceFollowRedirects(false);
        if (token.isPresent()) {
            connection.setRequestProperty("Authorization", "Bearer " + token.get());
        }
        return connection;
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
