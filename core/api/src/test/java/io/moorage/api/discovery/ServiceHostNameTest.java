package io.moorage.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ServiceHostNameTest {
    @Test
    void shouldReverseThePathAndKeepDotsApartFromSlashes() {
        assertThat(ServiceHostName.of("/shop/db")).contains("db.shop.moorage");
        assertThat(ServiceHostName.of("/db.shop")).contains("db_shop.moorage");
        assertThat(ServiceHostName.of("/db_shop")).isEmpty();
    }

    @Test
    void shouldGiveNoNameThatIsTooLongForDns() {
        var label = "/" + "a".repeat(63);

        assertThat(ServiceHostName.of(label + "a")).isEmpty();
        assertThat(ServiceHostName.of(label.repeat(3) + "/" + "a".repeat(53)).orElseThrow())
                .hasSize(253);
        assertThat(ServiceHostName.of(label.repeat(3) + "/" + "a".repeat(54))).isEmpty();
    }

    @Test
    void shouldNeverGiveTwoPathsOneName() {
        var random = new Random(1);
        var paths = new HashMap<String, String>();
        for (int i = 0; i < 50_000; i++) {
            var text = new StringBuilder("/");
            random.ints(1 + random.nextInt(6), 0, 7).forEach(index -> text.append("abA/._-".charAt(index)));
            var path = text.toString();
            ServiceHostName.of(path)
                    .ifPresent(name -> assertThat(paths.computeIfAbsent(name, first -> path))
                            .isEqualTo(path));
        }
        assertThat(paths).hasSizeGreaterThan(500);
    }
}
