package io.moorage.benchmarks.cluster;

import io.moorage.trust.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A server on loopback, with the TLS context and the token that it requires. */
public record Endpoint(int port, Optional<SSLContext> tls, Optional<String> token) {
    /** Returns a TLS context that trusts only the certificate in a PEM file. */
    public static SSLContext trusting(Path authority) throws IOException {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry("peer", Certificates.parse(Files.readString(authority)));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("Cannot trust the certificate '%s'.".formatted(authority), e);
        }
    }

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
