package io.moorage.benchmarks.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A server on loopback, with the TLS context and the token that it requires. */
public record Endpoint(int port, Optional<SSLContext> tls, Optional<String> token) {
    public String url() {
        return (tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + port;
    }

    public HttpClient newClient() {
        var builder = HttpClient.newBuilder();
        tls.ifPresent(builder::sslContext);
        return builder.build();
    }

    public HttpRequest.Builder request(String path) {
        var builder = HttpRequest.newBuilder(URI.create(url() + path));
        token.ifPresent(known -> builder.header("Authorization", "Bearer " + known));
        return builder;
    }

    Socket connect() throws IOException {
        var host = InetAddress.getAllByName("127.0.0.1")[0];
        return tls.isPresent() ? tls.get().getSocketFactory().createSocket(host, port) : new Socket(host, port);
    }
}
