package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCertificatesTest {
    private static final char[] PASSWORD = "test".toCharArray();

    @TempDir
    Path directory;

    @Test
    void shouldTrustAuthorityOnceTheHostDoesAndStillCheckNames() throws Exception {
        // given
        var server = server();
        var bundle = directory.resolve("bundle.pem");
        var client = new HostCertificates(List.of(directory.resolve("absent"), bundle)).context();
        assertThatThrownBy(() -> connect(client, server, "company.test")).isInstanceOf(SSLHandshakeException.class);

        // when
        Files.writeString(
                bundle,
                "# Comment\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
                        + Files.readString(directory.resolve("cert.pem")));

        // then
        connect(client, server, "company.test");
        assertThatThrownBy(() -> connect(client, server, "other.test"))
                .isInstanceOf(SSLHandshakeException.class)
                .hasMessageContaining("other.test");
    }

    @Test
    void shouldKeepTheRuntimesAuthorities() throws Exception {
        server();
        var bundled = new HostCertificates(List.of()).getAcceptedIssuers();

        assertThat(bundled).isNotEmpty();
        assertThat(new HostCertificates(List.of(directory.resolve("cert.pem"))).getAcceptedIssuers())
                .contains(bundled)
                .hasSize(bundled.length + 1);
    }

    private SSLContext server() throws Exception {
        var openssl = new OpenSsl(directory);
        openssl.run("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem"
                + " -subj /CN=company -addext subjectAltName=DNS:company.test");
        openssl.run("pkcs12 -export -inkey key.pem -in cert.pem -out server.p12 -passout pass:test");
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(directory.resolve("server.p12").toFile(), PASSWORD), PASSWORD);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private static void connect(SSLContext client, SSLContext server, String name) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        // Only the plain sockets are closed, because closing a TLS socket can wait for the peer.
        try (var listener = new ServerSocket(0, 1, loopback);
                var outgoing = new Socket(loopback, listener.getLocalPort());
                var incoming = listener.accept()) {
            Thread.ofVirtual()
                    .start(((SSLSocket) server.getSocketFactory().createSocket(incoming, null, true))::getSession);
            var socket = (SSLSocket) client.getSocketFactory().createSocket(outgoing, name, 443, true);
            var parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
        }
    }
}
