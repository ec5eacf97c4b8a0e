package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class SocketsTest {
    /** The client of a TCP port has no handler until an instance accepts its connection. */
    @Test
    void shouldResetAConnectionWithoutHandlers() {
        var channel = new EmbeddedChannel();

        Sockets.reset(channel);

        assertThat(channel.isOpen()).isFalse();
    }
}
