package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Service.Backend;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RotationTest {
    private final Backend added = new Backend("new", "127.0.0.1", 2, "r2", false);
    private final Rotation.Group group =
            new Rotation.Group(List.of(new Backend("old", "127.0.0.1", 1, "r1", false), added));

    @Test
    void shouldGiveEachReleaseItsShareOfEverySecondRequest() {
        var chosen = IntStream.range(0, 4000)
                .mapToObj(any -> group.next(backend -> true).orElseThrow())
                .toList();

        assertThat(chosen.stream().filter(added::equals).count()).isBetween(1999L, 2001L);
        assertThat(IntStream.range(0, 2000)
                        .filter(i -> chosen.get(2 * i).equals(added))
                        .count())
                .isBetween(800L, 1200L);
    }

    @Test
    void shouldAlwaysFindTheOnlyUsableInstance() {
        assertThat(IntStream.range(0, 1000).mapToObj(any -> group.next(added::equals)))
                .allSatisfy(chosen -> assertThat(chosen).contains(added));
    }
}
