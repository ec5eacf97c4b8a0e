package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TlsTest {
    @TempDir
    private Path home;

    @Test
    void shouldRequireATrustedCertificateForTheMastersAddress() throws Exception {
        var authority =
                Files.createDirectories(home.resolve(".moor/authorities")).resolve("test.pem");
        var installed = Map.of("HOME", home.toString());
        var emptyHome = home.resolve("empty").toString();

        try (var master = new FakeMaster(selfSignedServer(authority))) {
            master.statuses.addAll(List.of(202, 202));

            assertThat(post(master.address(), installed)).isEqualTo(202);
            assertThat(post(
                            master.address(),
                            Map.of("HOME", emptyHome, "LIBPROCESS_SSL_CA_FILE", authority.toString())))
                    .isEqualTo(202);
            assertThatThrownBy(() -> post(master.address(), Map.of("HOME", emptyHome)))
                    .isInstanceOf(SSLHandshakeException.class);
            assertThatThrownBy(() -> post(master.address().replace("127.0.0.1", "localhost"), installed))
                    .isInstanceOf(SSLHandshakeException.class);
        }
    }

    private static int post(String address, Map<String, String> environment) throws IOException {
        try (var connection =
                new HttpConnection(MasterAddresses.parse(address, true).getFirst())) {
            connection.connect(environment);
            return connection.post(Map.of(), new byte[0]).status();
        }
    }

    private HttpsServer selfSignedServer(Path certificate) throws Exception {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool", "-genkeypair"));
        Collections.addAll(
                command,
                "-keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -keystore keys -storepass password".split(" ", -1));
        assertThat(new ProcessBuilder(command).directory(home.toFile()).start().waitFor())
                .isZero();
        var store = KeyStore.getInstance(home.resolve("keys").toFile(), "password".toCharArray());
        Files.write(certificate, store.getCertificate("mykey").getEncoded());
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, "password".toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return server;
    }
}
