package io.moorage.master.mesos.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateWarmUpTest {
    @Test
    void shouldRenderOnlyLargeCopiesAndOnlyUntilTheCodeIsCompiled() {
        var warmUp = new StateWarmUp();

        assertThat(warmUp.wants(StateWarmUp.TASKS_MIN - 1)).isFalse();
        assertThat(IntStream.range(0, 10).filter(round -> warmUp.wants(StateWarmUp.TASKS_TOTAL / 4)))
                .containsExactly(0, 1, 2, 3);
    }
}
