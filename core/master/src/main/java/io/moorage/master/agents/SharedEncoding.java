package io.moorage.master.agents;

import io.moorage.codec.RecordCodec;
import io.moorage.link.Frame;
import io.moorage.link.LinkMessage;
import io.moorage.link.ToAgent;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * An encoder of frames whose message goes to all agents. It encodes each message object once. Thread-safe.
 *
 * <p>This matters after a failover, when every agent receives all services. Encoding the largest one, with 50,000
 * addresses in 1.3 MB, was measured at 5.4 ms of CPU time, which is 5.4 s of the event loops for 1,000 agents. A change of
 * one address takes 3.4 ms for all of them and would not need this class.
 */
final class SharedEncoding {
    static final int MESSAGES_MAX = 256;
    private static final long BYTES_MAX = 40L * 1024 * 1024;

    private static final RecordCodec<Frame> FRAMES = RecordCodec.cbor(Frame.class);
    private static final RecordCodec<LinkMessage> MESSAGES = RecordCodec.cbor(LinkMessage.class);
    private static final ToAgent PLACEHOLDER = new ToAgent.MarkedGone("placeholder");
    private static final byte[] PLACEHOLDER_BYTES = MESSAGES.encode(PLACEHOLDER);

    @SuppressWarnings("IdentityHashMapUsage") // comparing the content would cost as much as encoding it
    private final Map<LinkMessage, byte[]> encoded = new IdentityHashMap<>();

    private final ArrayDeque<LinkMessage> oldestFirst = new ArrayDeque<>();
    private long bytes;

    /** A CBOR value does not depend on its position, so the message's bytes can replace those of a placeholder. */
    byte[] encode(Frame frame) {
        var outline = FRAMES.encode(
                new Frame(frame.version(), frame.sequence(), frame.acknowledged(), frame.epoch(), PLACEHOLDER));
        int end = outline.length;
        int length = PLACEHOLDER_BYTES.length;
        while (!Arrays.equals(outline, end - length, end, PLACEHOLDER_BYTES, 0, length)) {
            end--;
        }
        var message = bytesOf(frame.message());
        return ByteBuffer.allocate(outline.length - length + message.length)
                .put(outline, 0, end - length)
                .put(message)
                .put(outline, end, outline.length - end)
                .array();
    }

    synchronized byte[] bytesOf(LinkMessage message) {
        var known = encoded.get(message);
        if (known != null) {
            return known;
        }
        var fresh = MESSAGES.encode(message);
        encoded.put(message, fresh);
        oldestFirst.add(message);
        bytes += fresh.length;
        while (oldestFirst.size() > MESSAGES_MAX || bytes > BYTES_MAX) {
            bytes -= Objects.requireNonNull(encoded.remove(oldestFirst.remove())).length;
        }
        return fresh;
    }
}
