package io.moorage.discovery.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.List;

/** Recognizes HTTP/2 by a connection's first bytes, with or without TLS, and then leaves the pipeline. */
final class Http2Preface extends ByteToMessageDecoder {
    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();

    private final Runnable found;

    /** @param found replaces the later handlers, which then get the preface too */
    Http2Preface(Runnable found) {
        this.found = found;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int length = Math.min(PREFACE.readableBytes(), in.readableBytes());
        if (!ByteBufUtil.equals(PREFACE, PREFACE.readerIndex(), in, in.readerIndex(), length)) {
            context.pipeline().remove(this);
        } else if (length == PREFACE.readableBytes()) {
            found.run();
            context.pipeline().remove(this);
        }
    }
}
