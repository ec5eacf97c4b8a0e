package io.moorage.discovery.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannelOption;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request of an HTTP/2 client. It reads every frame, and applies back pressure by returning the stream's window only
 * for what it has passed on.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the stream.
final class ClientStream extends ClientSide {
    private static final Logger LOG = LoggerFactory.getLogger(ClientStream.class);

    private @Nullable Http2Headers head;

    /** A copy, because a window of tiny frames would hold many times its size. */
    private @Nullable ByteBuf body;

    private @Nullable LastHttpContent end;
    private int unreturnedBytes;
    private boolean headRead;
    private boolean grpc;
    private boolean bodiless;

    /** Whether the client may take the response as slowly as it likes, as gRPC's flow control intends. */
    private boolean paced;

    private boolean finished;
    private boolean delivered;

    ClientStream(Channel channel, Setup setup) {
        super(channel, setup);
    }

    void install() {
        channel.config().setOption(Http2StreamChannelOption.AUTO_STREAM_FLOW_CONTROL, false);
        channel.pipeline().addLast(new Http2StreamEncoder(), this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        try {
            if (frame instanceof Http2DataFrame data) {
                read(data);
            } else if (frame instanceof Http2HeadersFrame headers && !headRead) {
                headRead = true;
                head = headers.headers();
                end = headers.isEndStream() ? LastHttpContent.EMPTY_LAST_CONTENT : null;
            } else if (frame instanceof Http2HeadersFrame trailers) {
                end = Http2Messages.trailers(trailers.headers());
            }
        } finally {
            ReferenceCountUtil.release(frame);
        }
    }

    private void read(Http2DataFrame data) {
        unreturnedBytes += data.initialFlowControlledBytes();
        if (!finished && data.content().isReadable()) {
            body = body == null ? channel.alloc().buffer(data.content().readableBytes()) : body;
            body.writeBytes(data.content());
        }
        if (data.isEndStream()) {
            end = LastHttpContent.EMPTY_LAST_CONTENT;
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Http2ResetFrame) {
            finish();
        }
        ReferenceCountUtil.release(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        finish();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("A stream of {} failed.", setup.client().address(), cause);
        var known = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
        reset(known == null ? Http2Error.INTERNAL_ERROR : known.error());
    }

    @Override
    void consumeInput() {
        if (head != null && !finished) {
            var headers = head;
            head = null;
            begin(headers);
        }
        if (body != null && exchange != null && exchange.acceptsBody()) {
            var part = new DefaultHttpContent(body);
            body = null;
            idleMillis = 0;
            exchange.requestPart(part);
        }
        if (body == null && end != null && exchange != null && exchange.acceptsBody()) {
            idleMillis = 0;
            exchange.requestPart(end);
        }
        if (exchange != null) {
            exchange.flushRequest();
        }
        if (body == null && end == null && unreturnedBytes > 0) {
            var update = new DefaultHttp2WindowUpdateFrame(unreturnedBytes);
            unreturnedBytes = 0;
            channel.writeAndFlush(update);
        }
    }

    private void begin(Http2Headers headers) {
        grpc = Grpc.isCall(headers.get(HttpHeaderNames.CONTENT_TYPE));
        bodiless = HttpMethod.HEAD.asciiName().contentEquals(headers.method());
        boolean empty = body == null && LastHttpContent.EMPTY_LAST_CONTENT.equals(end);
        begin(Http2Messages.request(headers, empty), false, true);
    }

    void tick() {
        idleMillis += Listener.TICK_MILLIS;
        if (delivered) {
            if (idleMillis > LINGER_MILLIS) {
                reset(Http2Error.NO_ERROR); // Only asks the client to stop sending (RFC 9113, section 8.1).
            }
        } else if (exchange == null || !channel.isWritable()) {
            if (idleMillis
                    > (paced
                            ? ProxyConfig.Timeouts.SILENCE_MILLIS
                            : setup.timeouts().client().toMillis())) {
                reset(Http2Error.CANCEL);
            }
        } else if (isWaiting()) {
            idleMillis = 0;
        } else {
            exchange.tick(idleMillis, setup.timeouts(), false);
        }
    }

    @Override
    boolean writeHead(HttpResponse response, boolean reusable, boolean http11) {
        paced = exchange != null && exchange.isGrpcCall();
        write(response);
        logStatus(response.status().code());
        return false;
    }

    @Override
    void write(HttpObject part) {
        boolean interim =
                part instanceof HttpResponse response && response.status().code() < 200;
        if (part instanceof LastHttpContent && !interim) {
            idleMillis = 0;
            channel.write(part).addListener(written -> {
                delivered = true;
                idleMillis = 0;
            });
        } else {
            super.write(part);
        }
    }

    @Override
    void reject(Rejection rejection, boolean reusable, boolean http11) {
        var response = grpc ? Grpc.response(rejection) : rejection.response();
        if (bodiless) {
            response.content().clear();
        }
        write(response);
        logStatus(rejection.status());
        exchangeEnded(false);
    }

    @Override
    void exchangeEnded(boolean staysOpen) {
        exchange = null;
        finish();
        channel.flush();
        advance();
    }

    @Override
    void cutShort(Rejection cause, boolean endsWithConnection) {
        if (grpc) {
            write(Grpc.trailers(cause));
            exchangeEnded(false);
        } else {
            reset(Http2Error.INTERNAL_ERROR);
        }
    }

    @Override
    boolean leaveToClient(boolean refused) {
        if (refused) {
            reset(Http2Error.REFUSED_STREAM);
        }
        return refused;
    }

    @Override
    void upgrade(Channel instance, Lease lease) {
        throw new IllegalStateException("HTTP/2 has no upgrades.");
    }

    private void reset(Http2Error error) {
        finish();
        channel.writeAndFlush(new DefaultHttp2ResetFrame(error));
        channel.close(); // Also if the client never reads that frame.
    }

    private void finish() {
        finished = true;
        abandonExchange();
        if (body != null) {
            body.release();
            body = null;
        }
    }
}
