package io.moorage.benchmarks.serve;

import io.moorage.benchmarks.ingress.IngressServers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A client of the benchmark's model servers, which keeps its HTTPS connections open. */
final class ModelClient implements AutoCloseable {
    private final HttpClient client;

    /** Trusts the certificate at the start of this file. */
    ModelClient(Path certificate) throws IOException {
        try (InputStream in = Files.newInputStream(certificate)) {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(null, factory.getTrustManagers(), null);
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .sslContext(context)
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IOException("Cannot read the certificate '%s'.".formatted(certificate), e);
        }
    }

    static String https(int port) {
        return "https://%s:%d".formatted(IngressServers.HOST, port);
    }

    /** Returns the ID of the process that responded. Any other status than 200 fails the benchmark. */
    long request(String url, Duration hold) throws IOException, InterruptedException {
        var response = get(url + "/" + hold.toMillis());
        if (response.statusCode() != 200) {
            throw new IOException("'%s' returned status %d: %s".formatted(url, response.statusCode(), response.body()));
        }
        return Long.parseLong(response.body());
    }

    HttpResponse<String> get(String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).timeout(Polling.WAIT_MAX);
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
