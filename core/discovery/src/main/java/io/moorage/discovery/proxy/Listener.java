package io.moorage.discovery.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A listening socket, confined to one event loop. It spreads its connections over all loops of that group. */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class Listener {
    static final long TICK_MILLIS = 250;

    /** The events that a listener sends through the pipelines of its connections. */
    enum Signal {
        /** {@link Listener#TICK_MILLIS} have passed. Counting ticks is cheaper than a timer for each request. */
        TICK,
        /** The listener has closed. */
        DRAIN
    }

    private final EventLoop loop;
    private final Set<Channel> connections = new HashSet<>();
    private final CompletableFuture<Integer> bound = new CompletableFuture<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final ChannelFuture server;
    private boolean closed;

    Listener(EventLoop loop, InetSocketAddress address, Consumer<Channel> accept) {
        this.loop = loop;
        server = new ServerBootstrap()
                .group(loop, loop.parent())
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext context, Object accepted) {
                        context.fireChannelRead(accepted); // Assigns its loop.
                        track((Channel) accepted);
                    }
                })
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept.accept(channel);
                    }
                })
                .bind(address);
        server.addListener((ChannelFuture done) -> {
            if (done.isSuccess()) {
                bound.complete(((InetSocketAddress) done.channel().localAddress()).getPort());
            } else {
                bound.completeExceptionally(done.cause());
            }
        });
        var ticks =
                loop.scheduleWithFixedDelay(() -> send(Signal.TICK), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        drained.thenRun(() -> ticks.cancel(false));
    }

    /** Completes with the port. */
    CompletableFuture<Integer> bound() {
        return bound;
    }

    /** Stops accepting connections, and completes when those in use have ended or timed out. */
    CompletableFuture<Void> shutdown(Duration timeout) {
        closed = true;
        server.channel().close();
        send(Signal.DRAIN);
        var cut = loop.schedule(() -> onTheirLoops(Sockets::reset), timeout.toMillis(), TimeUnit.MILLISECONDS);
        drained.thenRun(() -> cut.cancel(false));
        checkDrained();
        return drained;
    }

    private void track(Channel channel) {
        connections.add(channel);
        channel.closeFuture()
                .addListener(done -> loop.execute(() -> {
                    connections.remove(channel);
                    checkDrained();
                }));
    }

    private void checkDrained() {
        if (closed && connections.isEmpty()) {
            drained.complete(null);
        }
    }

    private void send(Signal signal) {
        onTheirLoops(channel -> channel.pipeline().fireUserEventTriggered(signal));
    }

    private void onTheirLoops(Consumer<Channel> action) {
        connections.stream()
                .collect(Collectors.groupingBy(Channel::eventLoop))
                .forEach((owner, channels) -> owner.execute(() -> channels.forEach(action)));
    }
}
