package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP/2 connection of a client. Each stream is a request with its own route, lease and timeouts. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class Http2ClientConnection extends ChannelInboundHandlerAdapter {
    static final int STREAMS_MAX = 128;

    /** Bounds the unsent body of a request, and with it the rate of an upload in each round trip. */
    static final int STREAM_WINDOW_BYTES = 512 * 1024;

    /** Each reset frees a stream, but has cost a request to an instance. gRPC clients cancel more than browsers do. */
    static final int RESETS_MAX = 1_000;

    private static final int RESETS_SECONDS = 10;

    /** Several stream windows, so that a few stalled uploads do not block the others. */
    private static final int CONNECTION_WINDOW_BYTES = 16 * STREAM_WINDOW_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(Http2ClientConnection.class);

    private final Channel channel;
    private final ClientSide.Setup setup;
    private final Set<ClientStream> streams = new HashSet<>();
    private boolean used;
    private boolean draining;
    private long idleMillis;
    private long drainMillis;
    private long unwritableMillis;

    Http2ClientConnection(Channel channel, ClientSide.Setup setup) {
        this.channel = channel;
        this.setup = setup;
    }

    void install() {
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        var codec = Http2FrameCodecBuilder.forServer()
                .initialSettings(new Http2Settings()
                        .maxConcurrentStreams(STREAMS_MAX)
                        .maxHeaderListSize(HttpCodecs.HEADER_BYTES_MAX)
                        .initialWindowSize(STREAM_WINDOW_BYTES))
                .decoderEnforceMaxRstFramesPerWindow(RESETS_MAX, RESETS_SECONDS)
                .encoderEnforceMaxRstFramesPerWindow(RESETS_MAX, RESETS_SECONDS)
                .encoderIgnoreMaxHeaderListSize(true)
                .decoupleCloseAndGoAway(true)
                .build();
        var multiplexer = new Http2MultiplexHandler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel stream) {
                accept(stream);
            }
        });
        // The responses of one turn of the event loop leave in one system call.
        var batches = new FlushConsolidationHandler(STREAMS_MAX, true);
        channel.pipeline().addLast(batches, codec, multiplexer, this);
        int window = codec.connection()
                .local()
                .flowController()
                .initialWindowSize(codec.connection().connectionStream());
        channel.writeAndFlush(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW_BYTES - window));
    }

    private void accept(Channel child) {
        var stream = new ClientStream(child, setup);
        used = true;
        idleMillis = 0;
        streams.add(stream);
        child.closeFuture().addListener(closed -> streams.remove(stream));
        stream.install();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        ReferenceCountUtil.release(frame);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        unwritableMillis = 0;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Listener.Signal.TICK) {
            tick();
        } else if (event == Listener.Signal.DRAIN) {
            drain();
        }
    }

    /** The first GOAWAY still admits the streams that are under way (RFC 9113, section 6.8). */
    void drain() {
        draining = true;
        idleMillis = 0;
        channel.writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
    }

    private void tick() {
        idleMillis = streams.isEmpty() ? idleMillis + Listener.TICK_MILLIS : 0;
        List.copyOf(streams).forEach(ClientStream::tick);
        unwritableMillis += channel.isWritable() ? 0 : Listener.TICK_MILLIS;
        if (unwritableMillis > setup.timeouts().client().toMillis()) {
            Sockets.reset(channel);
        } else if (draining) {
            drainMillis += Listener.TICK_MILLIS;
            if (drainMillis == ClientSide.DRAIN_IDLE_MILLIS) {
                channel.writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
            } else if (idleMillis > ClientSide.DRAIN_IDLE_MILLIS) {
                channel.close();
            }
        } else if (idleMillis
                > (used
                        ? ProxyConfig.Timeouts.SILENCE_MILLIS
                        : setup.timeouts().client().toMillis())) {
            drain();
        }
    }

    /** The codec closes the connection after its own errors, once it has sent their cause. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("The connection of {} failed.", setup.client().address(), cause);
        if (Http2CodecUtil.getEmbeddedHttp2Exception(cause) == null) {
            channel.close();
        }
    }
}
