package io.moorage.discovery.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;

/** Netty's HTTP/1 codecs, extended with what a proxy must know about the bytes between messages. */
final class HttpCodecs {
    static final int HEADER_BYTES_MAX = 64 * 1024;

    private HttpCodecs() {}

    static boolean isHttp1(HttpMessage message) {
        var version = message.protocolVersion();
        return version.equals(HttpVersion.HTTP_1_1) || version.equals(HttpVersion.HTTP_1_0);
    }

    /** Returns whether the message has no transfer encoding, or only {@code chunked} and no length beside it. */
    static boolean hasPlainFraming(HttpMessage message) {
        var headers = message.headers();
        if (!headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            return true;
        }
        var encodings = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
        return encodings.size() == 1
                && encodings.getFirst().equalsIgnoreCase("chunked")
                && !headers.contains(HttpHeaderNames.CONTENT_LENGTH);
    }

    static boolean isBodiless(HttpResponse response) {
        int status = response.status().code();
        return status < 200 || status == 204 || status == 304;
    }

    private static HttpDecoderConfig config() {
        return new HttpDecoderConfig()
                .setMaxInitialLineLength(HEADER_BYTES_MAX)
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxChunkSize(HEADER_BYTES_MAX)
                .setAllowDuplicateContentLengths(true); // Only equal ones, which it merges.
    }

    /** Decodes requests. The bytes after a WebSocket handshake are passed on as they are. */
    static final class RequestDecoder extends HttpRequestDecoder {
        private boolean inMessage;
        private boolean upgrading;

        RequestDecoder() {
            super(config());
        }

        /** Returns whether a part of a request has arrived, but not its end. */
        boolean inMessage() {
            return inMessage;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            if (upgrading && !inMessage) {
                out.add(in.readRetainedSlice(in.readableBytes()));
                return;
            }
            super.decode(context, in, out);
            inMessage = out.isEmpty() || !(out.getLast() instanceof LastHttpContent);
            upgrading |= !out.isEmpty()
                    && out.getFirst() instanceof HttpRequest request
                    && RequestHead.opensWebSocket(request);
        }
    }

    /** Decodes responses. After status 101 it passes bytes on as they are. */
    static final class ResponseDecoder extends HttpResponseDecoder {
        private boolean inMessage;
        private boolean received;
        private boolean head;

        ResponseDecoder() {
            super(config().setStrictLineParsing(false)); // Scripts end lines with LF alone; clients get CRLF.
        }

        void expect(boolean responseToHead) {
            head = responseToHead;
            received = false;
        }

        /** Returns whether any byte has arrived since {@link #expect}. */
        boolean received() {
            return received;
        }

        boolean inMessage() {
            return inMessage;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            received = true;
            super.decode(context, in, out);
            inMessage = out.isEmpty() || !(out.getLast() instanceof LastHttpContent);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return head || isBodiless((HttpResponse) message);
        }
    }

    /** Encodes responses, without a body if the request was a HEAD. */
    static final class ResponseEncoder extends HttpResponseEncoder {
        private boolean head;

        void expect(boolean responseToHead) {
            head = responseToHead;
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpResponse response) {
            return head || super.isContentAlwaysEmpty(response);
        }
    }
}
