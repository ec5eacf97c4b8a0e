package io.moorage.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Frame;
import io.moorage.link.PublishedService;
import io.moorage.link.ToAgent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedEncodingTest {
    private final SharedEncoding shared = new SharedEncoding();

    private static ToAgent message() {
        var service = new ServiceAddresses("/db", Role.DEFAULT, List.of(), List.of());
        var changed = List.of(new PublishedService(new FrameworkId("f"), service));
        return new ToAgent.Addresses(true, changed, List.of(), List.of("/web"), Optional.of(List.of()));
    }

    @Test
    void shouldWriteTheSameBytesAsTheCodec() {
        var message = message();
        for (long sequence : List.of(1L, 300L, 1L << 40)) {
            var frame = new Frame(1, sequence, 7, Optional.of(new Epoch(new ClusterId("c"), 3)), message);

            assertThat(shared.encode(frame))
                    .isEqualTo(RecordCodec.cbor(Frame.class).encode(frame));
        }
    }

    @Test
    void shouldEncodeAMessageOnceWhileItIsRecent() {
        var message = message();
        var bytes = shared.bytesOf(message);
        assertThat(shared.bytesOf(message)).isSameAs(bytes);

        for (int i = 0; i < SharedEncoding.MESSAGES_MAX; i++) {
            shared.bytesOf(message());
        }

        assertThat(shared.bytesOf(message)).isNotSameAs(bytes);
    }
}
