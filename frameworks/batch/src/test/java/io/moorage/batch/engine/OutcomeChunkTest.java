package io.moorage.batch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutcomeChunkTest {
    @Test
    void shouldKeepTheReleasedSizeUntilASlotNumberNeedsMore() {
        var chunk = new OutcomeChunk();
        chunk.launched(0, 65_535, 1);
        assertThat(chunk.encode().length()).isEqualTo(897);

        chunk.launched(1, 200_000, 2);

        var read = OutcomeChunk.decode(chunk.encode());
        assertThat(List.of(read.launches(0), read.launches(1), read.agent(1))).containsExactly(65_535, 200_000, 2);
    }
}
