package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.trust.CertificateFiles;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import io.moorage.trust.MasterTrust;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerTlsTest {
    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path dir;

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void shouldRejectTls12ByDefault() {
        assertThatThrownBy(() -> serverName(HttpsConfig.DEFAULT, false, "TLSv1.2"))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void shouldAcceptTls12IfAllowed() throws Exception {
        assertThat(serverName(HttpsConfig.DEFAULT, true, "TLSv1.2")).isEqualTo("CN=Moorage master");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void shouldPresentTheOperatorsCertificateToAClientThatPinsTheCluster(String protocol) throws Exception {
        var command = "openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=own -keyout key -out cert";
        assertThat(new ProcessBuilder(command.split(" ", -1))
                        .directory(dir.toFile())
                        .start()
                        .waitFor())
                .isZero();
        var files = new CertificateFiles(dir.resolve("cert"), dir.resolve("key"));

        assertThat(serverName(new HttpsConfig(Optional.of(files)), true, protocol))
                .isEqualTo("CN=own");
    }

    private String serverName(HttpsConfig https, boolean tls12, String protocol) throws IOException {
        var trust = new MasterTrust(ClusterSecret.create(dir.resolve("secret")), List.of(), InstantSource.system());
        var config = new HttpConfig("127.0.0.1", 0, false, Set.of(), HttpConfig.Shown.NOTHING, https);
        var endpoint = HttpEndpoint.open(vertx, config, Router.router(vertx), Optional.of(trust));
        if (tls12) {
            endpoint.allowTls12(true).await();
        }
        int port = endpoint.port();
        var pinned = new KnownAuthorities(
                Set.of(Certificates.fingerprint(trust.authority().certificate())), InstantSource.system());
        try (var socket = (SSLSocket) pinned.context().getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            socket.startHandshake();
            return socket.getSession().getPeerPrincipal().getName();
        }
    }
}
