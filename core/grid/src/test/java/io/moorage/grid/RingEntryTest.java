package io.moorage.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.codec.CodecException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RingEntryTest {
    @Test
    void shouldCompressALargeEntryAndDetectItsTruncation() throws CodecException {
        var changes = new Turns().put(100_000, 4, true).turn().changes();

        var bytes = new RingEntry(1, 2, 3, 4, List.of(RingEntry.EncodedTurn.of(3, changes))).encode();

        assertThat(bytes).hasSizeLessThan(2_000);
        assertThat(RingEntry.decode(bytes).turns().getFirst().changes()).isEqualTo(changes);
        assertThatThrownBy(() -> RingEntry.decode(Arrays.copyOf(bytes, bytes.length - 1)))
                .isInstanceOf(CodecException.class);
    }
}
