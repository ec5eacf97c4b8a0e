package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * One end of an HTTP/2 connection through the proxy, frame by frame. It validates nothing and returns no window by itself.
 * Headers are written as {@code name=value|name=value}.
 */
final class Http2Peer {
    static final int WINDOW_BYTES = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    static final int FRAME_BYTES = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private static final String PREFACE = "PRI * HTTP/2.0||SM||";
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    final Peer peer;

    private final DefaultHttp2HeadersEncoder encoder =
            new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true);
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(true);
    private final Map<Integer, Long> returned = new HashMap<>();

    private Http2Peer(Peer peer) {
        this.peer = peer;
    }

    static Http2Peer client(Peer peer) throws IOException {
        return new Http2Peer(peer.send(PREFACE)).frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
    }

    static Http2Peer server(Peer peer) throws IOException {
        peer.until(PREFACE);
        return new Http2Peer(peer).frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
    }

    Http2Peer headers(int stream, String text, boolean end) throws Exception {
        var headers = new DefaultHttp2Headers(false);
        for (var header : text.split("\\|", -1)) {
            var parts = header.split("=", 2);
            headers.add(parts[0], parts[1]);
        }
        var block = Unpooled.buffer();
        encoder.encodeHeaders(stream, headers, block);
        for (boolean first = true; block.isReadable(); first = false) {
            var part = ByteBufUtil.getBytes(block.readSlice(Math.min(FRAME_BYTES, block.readableBytes())));
            int flags = (first && end ? END_STREAM : 0) | (block.isReadable() ? 0 : END_HEADERS);
            frame(first ? Http2FrameTypes.HEADERS : Http2FrameTypes.CONTINUATION, flags, stream, part);
        }
        return this;
    }

    Http2Peer data(int stream, String text, boolean end) throws IOException {
        return frame(Http2FrameTypes.DATA, end ? END_STREAM : 0, stream, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Sends this many bytes in the largest frames. */
    Http2Peer fill(int stream, int bytes) throws IOException {
        for (int left = bytes; left > 0; left -= FRAME_BYTES) {
            data(stream, "x".repeat(Math.min(left, FRAME_BYTES)), false);
        }
        return this;
    }

    Http2Peer reset(int stream, Http2Error error) throws IOException {
        return frame(Http2FrameTypes.RST_STREAM, 0, stream, integers((int) error.code()));
    }

    Http2Peer goAway(int lastStream) throws IOException {
        return frame(Http2FrameTypes.GO_AWAY, 0, 0, integers(lastStream, 0));
    }

    Http2Peer returnWindow(int stream, int bytes) throws IOException {
        return frame(Http2FrameTypes.WINDOW_UPDATE, 0, stream, integers(bytes));
    }

    /** Returns the sum of the window updates that were read. */
    long returned(int stream) {
        return returned.getOrDefault(stream, 0L);
    }

    /** Returns the frames that the proxy sends before it acknowledges a ping. */
    List<String> roundTrip() throws Exception {
        frame(Http2FrameTypes.PING, 0, 0, new byte[8]);
        var frames = new ArrayList<String>();
        for (var frame = next(); !frame.equals("PING"); frame = next()) {
            frames.add(frame);
        }
        return frames;
    }

    /** Reads DATA frames with this many bytes. */
    void take(int bytes) throws Exception {
        for (int left = bytes; left > 0; ) {
            var frame = next();
            assertThat(frame).startsWith("DATA");
            left -= frame.length() - frame.indexOf('x');
        }
    }

    /** Returns the next frame but settings and window updates, such as {@code DATA 1 END text}, or {@code CLOSED}. */
    String next() throws Exception {
        var in = peer.socket().getInputStream();
        while (true) {
            var head = Unpooled.wrappedBuffer(in.readNBytes(Http2CodecUtil.FRAME_HEADER_LENGTH));
            if (!head.isReadable()) {
                return "CLOSED";
            }
            var payload = Unpooled.wrappedBuffer(in.readNBytes(head.readUnsignedMedium()));
            byte type = head.readByte();
            boolean flagged = (head.readByte() & END_STREAM) != 0;
            int stream = head.readInt();
            var prefix = " " + stream + (flagged ? " END " : " ");
            if (type == Http2FrameTypes.DATA) {
                return "DATA" + prefix + payload.toString(StandardCharsets.ISO_8859_1);
            } else if (type == Http2FrameTypes.HEADERS) {
                var text = new StringJoiner("|", "HEADERS" + prefix, "");
                decoder.decodeHeaders(stream, payload).forEach(one -> text.add(one.getKey() + "=" + one.getValue()));
                return text.toString();
            } else if (type == Http2FrameTypes.RST_STREAM) {
                return "RESET" + prefix + Http2Error.valueOf(payload.readInt());
            } else if (type == Http2FrameTypes.GO_AWAY) {
                return "GOAWAY " + payload.readInt() + " " + Http2Error.valueOf(payload.readInt());
            } else if (type == Http2FrameTypes.PING) {
                return "PING";
            } else if (type == Http2FrameTypes.WINDOW_UPDATE) {
                returned.merge(stream, (long) payload.readInt(), Long::sum);
            } else if (type == Http2FrameTypes.SETTINGS && !flagged) {
                acknowledgeSettings();
            }
        }
    }

    private void acknowledgeSettings() {
        try {
            frame(Http2FrameTypes.SETTINGS, ACK, 0, new byte[0]);
        } catch (IOException closed) {
            // The proxy's last frames can still be read.
        }
    }

    private Http2Peer frame(int type, int flags, int stream, byte[] payload) throws IOException {
        var frame = Unpooled.buffer()
                .writeMedium(payload.length)
                .writeByte(type)
                .writeByte(flags)
                .writeInt(stream)
                .writeBytes(payload);
        peer.socket().getOutputStream().write(ByteBufUtil.getBytes(frame));
        return this;
    }

    private static byte[] integers(int... values) {
        return ByteBufUtil.getBytes(Unpooled.copyInt(values));
    }
}
