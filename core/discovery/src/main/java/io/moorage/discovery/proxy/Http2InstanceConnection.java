package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.util.ReferenceCountUtil;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/2 connection to an instance, with one stream at a time. So no client's requests count against another's in the
 * instance's limits on streams, windows and resets.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class Http2InstanceConnection extends ChannelInboundHandlerAdapter implements InstanceSide {
    private static final Logger LOG = LoggerFactory.getLogger(Http2InstanceConnection.class);
    private static final String CLOSED = "closed the connection before its response was complete";

    private final Channel channel;
    private final Consumer<InstanceSide> pool;
    private final Http2FrameCodec codec = Http2FrameCodecBuilder.forClient()
            .initialSettings(new Http2Settings().pushEnabled(false).maxHeaderListSize(HttpCodecs.HEADER_BYTES_MAX))
            .encoderIgnoreMaxHeaderListSize(true)
            .decoupleCloseAndGoAway(true)
            .build();
    private @Nullable Stream current;
    private boolean reused;
    private boolean received;
    private boolean refused;
    private String failure = CLOSED;

    Http2InstanceConnection(Channel channel, Consumer<InstanceSide> pool) {
        this.channel = channel;
        this.pool = pool;
    }

    Http2InstanceConnection install() {
        // Without push, the instance cannot open a stream.
        channel.pipeline().addLast(codec, new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()), this);
        return this;
    }

    @Override
    public Channel attach(Exchange user, boolean head) {
        var child = new Http2StreamChannelBootstrap(channel)
                .option(ChannelOption.AUTO_CLOSE, false) // After a failed write, the response can still be read.
                .open() // At once, on the channel's own loop.
                .syncUninterruptibly()
                .getNow();
        var stream = new Stream(child, user, head);
        current = stream;
        received = false;
        child.pipeline().addLast(new Http2StreamEncoder(), stream);
        return child;
    }

    @Override
    public boolean isActive() {
        return channel.isActive() && !codec.connection().goAwayReceived();
    }

    @Override
    public boolean stale() {
        return reused && !received;
    }

    @Override
    public boolean refused() {
        return refused && !received;
    }

    @Override
    public boolean finishOutput() {
        return false;
    }

    /** Decides after the current read, which closes the stream unless a part of the request is still unsent. */
    @Override
    public void release() {
        var child = Objects.requireNonNull(current).child;
        current = null;
        reused = true;
        channel.eventLoop().execute(() -> {
            if (isActive() && !child.isOpen()) {
                pool.accept(this);
            } else {
                child.close();
                close();
            }
        });
    }

    @Override
    public Channel upgrade() {
        throw new IllegalStateException("HTTP/2 has no upgrades.");
    }

    /** Closing the stream sends CANCEL first. */
    @Override
    public void close() {
        var stream = current;
        current = null;
        if (stream != null) {
            stream.child.close();
        }
        channel.flush().close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        ReferenceCountUtil.release(frame);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("The connection to {} failed.", channel.remoteAddress(), cause);
        var known = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
        failure = known == null
                ? "lost the connection (%s)".formatted(cause.getMessage())
                : "does not speak valid HTTP/2, as 'proxy.http2' requires (%s)".formatted(known.error());
        channel.close();
    }

    /** Turns the frames of a response into HTTP/1.1 parts. */
    private final class Stream extends ChannelInboundHandlerAdapter {
        private final Channel child;
        private final Exchange exchange;
        private boolean bodiless;
        private boolean responded;

        /** Netty compares the length with the data only if there is any. */
        private boolean dataDue;

        Stream(Channel child, Exchange exchange, boolean head) {
            this.child = child;
            this.exchange = exchange;
            bodiless = head;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            try {
                if (frame instanceof Http2HeadersFrame headers) {
                    read(headers);
                } else if (frame instanceof Http2DataFrame data) {
                    read(data);
                }
            } finally {
                ReferenceCountUtil.release(frame);
            }
        }

        private void read(Http2HeadersFrame frame) {
            received = true;
            if (responded) {
                end(Http2Messages.trailers(frame.headers()));
                return;
            }
            var response = Http2Messages.response(frame.headers());
            responded = response.status().code() >= 200;
            if (responded) {
                bodiless |= HttpCodecs.isBodiless(response);
                dataDue = !bodiless && HttpUtil.getContentLength(response, 0L) > 0;
            }
            if (frame.isEndStream()) {
                checkComplete();
            }
            pass(response);
            if (!responded) {
                pass(LastHttpContent.EMPTY_LAST_CONTENT);
            } else if (frame.isEndStream()) {
                end(LastHttpContent.EMPTY_LAST_CONTENT);
            }
        }

        private void read(Http2DataFrame frame) {
            if (!responded) {
                throw new IllegalArgumentException("The body came before the headers.");
            }
            if (!bodiless && frame.content().isReadable()) {
                dataDue = false;
                pass(new DefaultHttpContent(frame.content().retain()));
            }
            if (frame.isEndStream()) {
                end(LastHttpContent.EMPTY_LAST_CONTENT);
            }
        }

        private void end(LastHttpContent last) {
            checkComplete();
            pass(last);
        }

        private void checkComplete() {
            if (dataDue) {
                throw new IllegalArgumentException("The body is missing.");
            }
        }

        private void pass(HttpObject part) {
            if (current == this) {
                exchange.responsePart(part);
            } else {
                ReferenceCountUtil.release(part);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (current == this) {
                exchange.flushResponse();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (current == this && child.isWritable()) {
                exchange.instanceWritable();
            }
        }

        /** These events overtake the frames that wait for the client, and may follow a complete response. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (current == this && event instanceof Http2ResetFrame reset) {
                refused = reset.errorCode() == Http2Error.REFUSED_STREAM.code();
                failure = "reset the stream with the code " + reset.errorCode();
            } else if (current == this && event instanceof Http2GoAwayFrame) {
                refused = true;
                failure = "takes no more requests on its connection";
            }
            ReferenceCountUtil.release(event);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            fail("The service did not respond.", failure);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("A stream to {} failed.", channel.remoteAddress(), cause);
            fail("The response of the service is malformed.", "sent a malformed response");
        }

        private void fail(String message, String cause) {
            if (current == this) {
                close();
                exchange.instanceFailed(message, cause);
            }
        }
    }
}
