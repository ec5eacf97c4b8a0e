package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SetupTokenTest {
    private final ClusterSecret secret = ClusterSecret.random();
    private final SetupToken token = new SetupToken(
            SetupToken.Kind.ingress, "1f", Instant.ofEpochSecond(1_800_000_000), "ab12", List.of("a:1", "b:2"));

    @Test
    void shouldVerifyOnlyWithItsOwnSecret() {
        assertThat(SetupToken.verify(secret, token.text(secret))).contains(token);
        assertThat(SetupToken.verify(ClusterSecret.random(), token.text(secret)))
                .isEmpty();
    }

    @Test
    void shouldRejectEveryChangedOrShortenedText() {
        var text = token.text(secret);
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new SplittableRandom(seed);
            int position = random.nextInt(text.length());
            var changed = text.substring(0, position) + (char) random.nextInt(32, 127) + text.substring(position + 1);

            assertThat(SetupToken.verify(secret, changed).isPresent())
                    .as("seed %d", seed)
                    .isEqualTo(changed.equals(text));
            assertThat(SetupToken.parse(text.substring(0, position))).isEmpty();
        }
    }
}
