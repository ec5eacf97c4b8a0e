package io.moorage.master.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RefusalEndsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final int MORE = 3 * RefusalEnds.TIMES_MAX;

    private final RefusalEnds ends = new RefusalEnds();

    /** However many there are, they take no more room. */
    @Test
    void shouldCountAllOfManyThatEndAtTimesOfTheirOwn() {
        // when
        for (int refusal = 1; refusal <= MORE; refusal++) {
            ends.add(Role.DEFAULT, NOW.plusSeconds(refusal), NOW);
        }

        // then
        assertThat(ends.after(Role.DEFAULT, NOW)).isEqualTo(MORE);
        assertThat(ends.after(Role.DEFAULT, NOW.plusSeconds(10))).isEqualTo(MORE - 10);
        assertThat(ends.after(Role.DEFAULT, NOW.plusSeconds(RefusalEnds.TIMES_MAX)))
                .isZero();
    }
}
