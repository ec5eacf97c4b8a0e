package io.moorage.master.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.master.identity.Tokens;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrantsTest {
    private static final Grant UPLOAD = new Grant("bundles", new Role("team/a.b"), Optional.of(new Role("team")), true);

    private Instant now = Instant.EPOCH;

    @TempDir
    private Path data;

    @Test
    void shouldAcceptAGrantOnEveryMasterOfItsClusterUntilItExpires() throws IOException {
        var secret = ClusterSecret.create(data.resolve("secret"));
        var text = grants(secret).issue(UPLOAD).grant();

        assertThat(grants(secret).verify(text)).contains(UPLOAD);
        assertThat(grants(ClusterSecret.create(data.resolve("other"))).verify(text))
                .isEmpty();
        now = now.plus(Grants.LIFETIME);
        assertThat(grants(secret).verify(text)).isEmpty();
    }

    @Test
    void shouldRejectEveryChangeOfAGrant() throws IOException {
        var grants = grants(ClusterSecret.create(data.resolve("secret")));
        var text = grants.issue(Grant.toRead("bundles", new Role("*"))).grant();

        for (int i = 0; i < text.length(); i++) {
            assertThat(grants.verify(text.substring(0, i))).isEmpty();
            assertThat(grants.verify(
                            text.substring(0, i) + (text.charAt(i) == 'A' ? 'B' : 'A') + text.substring(i + 1)))
                    .isEmpty();
        }
        assertThat(grants.verify(grants.tokens().ownersFrom(now))).isEmpty();
    }

    private Grants grants(ClusterSecret secret) {
        return new Grants(new Tokens(secret), () -> now);
    }
}
