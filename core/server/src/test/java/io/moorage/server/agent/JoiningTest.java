package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Invocation;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.server.HttpConfig;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoiningTest {
    @Test
    void shouldGetACertificateForItsOwnAddressOrElseForTheRoutedOne(@TempDir Path home) throws Exception {
        // given
        var secret = ClusterSecret.create(home.resolve("secret"));
        var user = new Invocation(System.out, System.err, Map.of(), home, InstantSource.system(), List.of());
        try (var master = Master.start(MasterConfig.in(home.resolve("data"))
                .listeningOn(HttpConfig.on("127.0.0.1", 0))
                .withGridPort(0)
                .asking(IdentityConfig.asking(Credentials.NONE, Acls.NONE).with(home.resolve("secret"))))) {
            master.ready().get(60, TimeUnit.SECONDS);
            var token = JoinToken.of(
                    Authority.of(secret), Instant.now().plusSeconds(600), 2, List.of("127.0.0.1:" + master.port()));
            var joining = new Joining(user, token.text(secret));

            // when
            var own = joining.join(home.resolve("own.pem"), Optional.of(InetAddress.getByName("127.0.0.5")));
            var behindNat = joining.join(home.resolve("nat.pem"), Optional.of(InetAddress.getByName("192.0.2.1")));

            // then
            assertThat(own.addresses()).containsExactly("127.0.0.5");
            assertThat(behindNat.addresses()).doesNotContain("192.0.2.1");
        }
    }
}
