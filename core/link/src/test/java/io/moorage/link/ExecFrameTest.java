package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.TerminalSize;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExecFrameTest {
    @Test
    void shouldRoundTripOrRejectAnyBytes() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var message = new byte[1 + random.nextInt(6)];
            random.nextBytes(message);
            int type = random.nextInt(-1, 11);
            message[0] = (byte) type;
            if (type < 0 || type > 8 || (type == 3 && message.length != 2) || (type == 4 && message.length != 5)) {
                assertThatThrownBy(() -> ExecFrame.decode(message)).isInstanceOf(IllegalArgumentException.class);
            } else {
                assertThat(ExecFrame.decode(message).encode()).isEqualTo(message);
            }
        }
    }

    @Test
    void shouldRejectEmptyAndOversizedMessages() {
        assertThatThrownBy(() -> ExecFrame.decode(new byte[0])).hasMessageContaining("type byte");
        assertThatThrownBy(() -> ExecFrame.decode(new byte[ExecFrame.PAYLOAD_BYTES_MAX + 2]))
                .hasMessageContaining("65537 bytes");
    }

    @Test
    void shouldEncodeASizeAsTwoUnsignedBigEndianNumbers() {
        var size = new TerminalSize(258, 65_535);
        assertThat(ExecFrame.resize(size).encode()).containsExactly(4, 1, 2, -1, -1);
        assertThat(ExecFrame.resize(size).size()).isEqualTo(size);
    }
}
