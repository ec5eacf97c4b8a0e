package io.moorage.api.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeshRangeTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldGiveEveryMemberAndPathItsOwnAddressInTheRange(int seed) {
        var random = new Random(seed);
        var range = MeshRange.parse("%d.%d.%d.%d/%d"
                .formatted(
                        128 + random.nextInt(96),
                        random.nextInt(256),
                        random.nextInt(256),
                        random.nextInt(256),
                        20 + random.nextInt(5)));
        var seen = new HashSet<String>();

        IntStream.range(0, range.capacity()).mapToObj(range::member).forEach(member -> {
            assertThat(range.isMember(member) && seen.add(member)).as(member).isTrue();
            IntStream.rangeClosed(0, MeshRange.RELAYS_MAX)
                    .mapToObj(relay -> range.via(relay, member))
                    .forEach(path -> assertThat(range.contains(path) && !range.isMember(path) && seen.add(path))
                            .as(path)
                            .isTrue());
        });

        assertThat(MeshRange.parse(range.toString())).isEqualTo(range);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.213.0.0",
                "10.0.0.0/8",
                "10.0.0.0/25",
                "10.256.0.0/16",
                "127.0.0.0/16",
                "fd00::/16",
                "010.0.0.0/16"
            })
    void shouldRejectAnUnusableRange(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MeshRange.parse(text))
                .withMessageContaining("10.213.0.0/16");
    }

    @Test
    void shouldAcceptOnlyAddressesAndKeysInAPeer() {
        var key = "A".repeat(43) + "=";

        assertThat(new MeshPeer("10.213.0.1", key, 5053, "10.0.0.1", "", "192.0.2.1:9", 0).problem())
                .isEmpty();
        assertThat(new MeshPeer("10.213.0.1", "remove", 5053, "10.0.0.1", "", "", 0).problem())
                .isPresent();
        assertThat(new MeshPeer("10.213.0.1\n", key, 5053, "10.0.0.1", "", "", 0).problem())
                .isPresent();
        assertThat(new MeshPeer("10.213.0.1", key, 5053, "10.0.0.1", "", "example.org:9", 0).problem())
                .isPresent();
        assertThat(new MeshPeer("10.213.0.1", key, 65_535, "10.0.0.1", "", "", 0).problem())
                .isPresent();
    }
}
