package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.moorage.cli.client.Json;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderRequestTest {
    private final List<HttpsServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @CsvSource({"307, location, //, false", "503, x-moor-leader, '', true"})
    void shouldGoToTheLeaderThatAStandbyNames(
            int status, String header, String prefix, boolean post, @TempDir Path home) throws Exception {
        // given
        var trust = new MasterTrust(ClusterSecret.create(home.resolve("secret")), List.of(), InstantSource.system());
        var leader = serve(trust, exchange -> {
            var body = Json.compact(Json.object().put("method", exchange.getRequestMethod()));
            exchange.sendResponseHeaders(403, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        var standby = serve(trust, exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add(header, prefix + leader);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        var authority = Certificates.fingerprint(trust.authority().certificate());
        var tls = new KnownAuthorities(Set.of(authority), InstantSource.system()).context();
        var reports = new ArrayList<String>();

        // when
        var response = new LeaderRequest(
                        "/", post ? Optional.of(Json.object()) : Optional.empty(), master -> tls.getSocketFactory())
                .send(List.of(standby), reports::add);

        // then
        assertThat(response.master()).isEqualTo(leader);
        assertThat(response.status()).isEqualTo(403);
        assertThat(response.json().path("method").asText()).isEqualTo(post ? "POST" : "GET");
        assertThat(reports).isEmpty();
    }

    private String serve(MasterTrust trust, HttpHandler handler) throws IOException, GeneralSecurityException {
        var tls = SSLContext.getInstance("TLSv1.3");
        tls.init(new KeyManager[] {trust.keys()}, null, null);
        var server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], 0), 0, "/", handler);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.start();
        servers.add(server);
        return "127.0.0.1:" + server.getAddress().getPort();
    }
}
