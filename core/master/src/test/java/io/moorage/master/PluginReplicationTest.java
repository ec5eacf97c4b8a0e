package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.zipped.KeepingPlugin;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins on three masters with TLS. */
@Tag("full")
@Tag("scenarios")
class PluginReplicationTest {
    @TempDir
    Path data;

    private HttpClient client;
    private String token;

    @Test
    void shouldRunAPluginAfterAFailoverAndRemoveItFromAMasterThatWasDown() throws Exception {
        var file = data.resolve("cluster.secret");
        var secret = ClusterSecret.create(file);
        var authority = Certificates.fingerprint(Authority.of(secret).certificate());
        client = HttpClient.newBuilder()
                .sslContext(new KnownAuthorities(Set.of(authority), InstantSource.system()).context())
                .build();
        token = new Tokens(secret).ownersFrom(Instant.now());
        try (var masters = new SeveralMasters(
                data, address -> Map.of(), config -> config.asking(IdentityConfig.OPEN.with(file)))) {
            // given: the zip is only on a standby's host
            var first = masters.leader();
            var standby = masters.standbys().getFirst();
            var other = masters.standbys().getLast();
            Await.eventually(
                    "the standby is ready",
                    () -> send(standby, "GET", "/moorage/v1/ready", "").statusCode() == 200);
            var sha256 = PluginInstallTest.sha256(PluginZips.of("keeping", KeepingPlugin.class)
                    .version("1.0.0")
                    .writeTo(plugins(standby).resolve("keeping.zip")));

            // when
            var installed = send(
                    standby,
                    "POST",
                    "/moorage/v1/plugins",
                    new JsonObject()
                            .put("file", "keeping.zip")
                            .put("sha256", sha256)
                            .encode());

            // then
            assertThat(installed.statusCode()).as(installed.body()).isEqualTo(200);
            Await.eventually(
                    "the third master has it", () -> Files.exists(plugins(other).resolve(sha256 + ".zip")));
            assertThat(send(first, "GET", "/moorage/v1/peer/plugins/" + sha256, "")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(send(first, "GET", "/moorage/v1/peer/cluster", "").statusCode())
                    .isEqualTo(403);
            assertThat(send(first, "GET", "/moorage/v1/agent/leader?after=0", "")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(send(first, "GET", "/keeping?put=a", "").statusCode()).isEqualTo(200);

            masters.end(first);
            var next = masters.leader();
            Await.eventually(
                    "it runs with its state",
                    () -> send(next, "GET", "/keeping", "").body().endsWith("has [a]"));

            assertThat(send(next, "DELETE", "/moorage/v1/plugins/keeping", "").statusCode())
                    .isEqualTo(200);
            masters.start(first);
            for (var master : List.of(first, standby, other)) {
                Await.eventually(
                        "the zip is deleted", () -> plugins(master).toFile().list().length == 0);
            }
        }
    }

    private Path plugins(MasterAddress master) {
        return data.resolve("m" + master.port()).resolve("plugins");
    }

    private HttpResponse<String> send(MasterAddress master, String method, String path, String body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("https://" + master + path))
                .header("authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
