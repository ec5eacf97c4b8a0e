package io.moorage.master.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MasterAddressTest {
    @Test
    void shouldRoundTripOrRejectAnyText() {
        var random = new Random(1);
        var pieces = List.of("a", "m-1.example", "10.0.0.1", "[::1]", "[", ":", ":5050", ":0", ":65535", "/", " ", "%");
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            var text = random.ints(random.nextInt(4), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            try {
                assertThat(MasterAddress.of(MasterAddress.parse(text).member())).hasToString(text);
                accepted++;
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).hasMessageContaining("Use HOST:PORT");
            }
        }
        assertThat(accepted).isPositive();
    }
}
