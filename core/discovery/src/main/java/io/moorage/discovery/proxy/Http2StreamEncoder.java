package io.moorage.discovery.proxy;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpScheme;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * Writes HTTP/1.1 messages as the frames of a stream. A head waits for the next part or flush, because gRPC requires that
 * a response without a body is a single frame.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The promises report the results.
final class Http2StreamEncoder extends ChannelOutboundHandlerAdapter {
    private @Nullable Http2Headers head;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!(message instanceof HttpObject)) {
            context.write(message, promise);
            return;
        }
        if (message instanceof HttpMessage start) {
            head = headOf(start);
        }
        if (message instanceof HttpResponse response && response.status().code() < 200) {
            ReferenceCountUtil.release(message);
            writeHead(context, false, promise);
        } else if (message instanceof LastHttpContent last) {
            writeEnd(context, last, promise);
        } else if (message instanceof HttpContent part) {
            writeHead(context, false, context.newPromise());
            context.write(new DefaultHttp2DataFrame(part.content()), promise);
        } else {
            promise.setSuccess();
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (head != null) {
            writeHead(context, false, context.newPromise());
        }
        context.flush();
    }

    private void writeEnd(ChannelHandlerContext context, LastHttpContent last, ChannelPromise promise) {
        boolean trailers = !last.trailingHeaders().isEmpty();
        if (head != null && !trailers && !last.content().isReadable()) {
            last.release();
            writeHead(context, true, promise);
            return;
        }
        writeHead(context, false, context.newPromise());
        if (!trailers) {
            context.write(new DefaultHttp2DataFrame(last.content(), true), promise);
            return;
        }
        if (last.content().isReadable()) {
            context.write(new DefaultHttp2DataFrame(last.content()));
        } else {
            last.release();
        }
        var headers = copy(last.trailingHeaders(), new DefaultHttp2Headers(false));
        context.write(new DefaultHttp2HeadersFrame(headers, true), promise);
    }

    private void writeHead(ChannelHandlerContext context, boolean end, ChannelPromise promise) {
        if (head != null) {
            var frame = new DefaultHttp2HeadersFrame(head, end);
            head = null;
            context.write(frame, promise);
        }
    }

    private static Http2Headers headOf(HttpMessage message) {
        var headers = new DefaultHttp2Headers(false);
        if (message instanceof HttpRequest request) {
            // Some servers reject a scheme that is not that of their connection.
            headers.method(request.method().asciiName())
                    .scheme(HttpScheme.HTTP.name())
                    .authority(request.headers().get(HttpHeaderNames.HOST))
                    .path(request.uri());
        } else {
            headers.status(((HttpResponse) message).status().codeAsText());
        }
        return copy(message.headers(), headers);
    }

    /** Unlike Netty's conversion, it keeps {@code te: trailers} although {@code Connection} names it. */
    private static Http2Headers copy(HttpHeaders from, Http2Headers to) {
        from.iteratorCharSequence().forEachRemaining(header -> {
            var name = AsciiString.of(header.getKey()).toLowerCase();
            if (!HttpHeaderValidationUtil.isConnectionHeader(name, true)
                    && !HttpHeaderValidationUtil.isTeNotTrailers(name, header.getValue())
                    && !HttpHeaderNames.HOST.equals(name)) {
                to.add(name, header.getValue());
            }
        });
        return to;
    }
}
