package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import io.vertx.core.Future;
import io.vertx.core.Promise;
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

    @Test
    void shouldHoldASlotUntilItsWorkEnds() {
        Promise<String> work = Promise.promise();
        IntStream.range(0, 100).forEach(i -> slots.run("big", work::future));

        assertThat(slots.run("big", work::future).cause()).hasMessage("Too many streams at once (limit 100).");
        assertThat(slots.run("small", () -> Future.succeededFuture("done")).result())
                .isEqualTo("done");
        work.fail("broken");
        assertThat(slots.run("big", work::future).cause()).hasMessage("broken");
    }

    private Optional<Runnable> acquire(String role) {
        return slots.acquire(new Caller(Optional.of(role), List.of(new Role(role)), false, false, Optional.empty()));
    }
}
