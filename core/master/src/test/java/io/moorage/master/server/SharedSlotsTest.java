package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedSlotsTest {
    private final SharedSlots slots = new SharedSlots(new SharedLimit(100, "streams"));

    @Test
    void shouldKeepAReserveFromATeamWithManyChildRoles() {
        var taken = IntStream.range(0, 200)
                .mapToObj(i -> acquire("big/" + i))
                .flatMap(Optional::stream)
                .toList();
        assertThat(taken).hasSize(100);

        acquire("small").orElseThrow().run();

        assertThat(acquire("big")).isEmpty();
        taken.getFirst().run();
        assertThat(acquire("big")).isPresent();
    }

    private Optional<Runnable> acquire(String role) {
        return slots.acquire(new Caller(Optional.of(role), List.of(new Role(role)), false, false, Optional.empty()));
    }
}
