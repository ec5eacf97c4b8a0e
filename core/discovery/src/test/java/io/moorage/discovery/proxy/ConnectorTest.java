package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Service;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectorTest {
    @Test
    void shouldMarkALoopbackConnectionAsRelayed() throws Exception {
        // given
        var loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        var trafficClass = new CompletableFuture<Integer>();
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // when
            new Connector(loops.next())
                    .connect(
                            new Service.Backend("one", "127.0.0.1", server.getLocalPort()),
                            channel -> trafficClass.complete(channel.config().getOption(ChannelOption.IP_TOS)),
                            cause -> trafficClass.completeExceptionally(new IOException(cause)));

            // then: the value of RelayMark.TRAFFIC_CLASS
            assertThat(trafficClass.get(10, TimeUnit.SECONDS)).isEqualTo(44);
        } finally {
            loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
        }
    }
}
