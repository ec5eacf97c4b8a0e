package io.moorage.grid;

import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.change.Change;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The changes of turns that were released together. A reader can place it without decoding a change: a version, then term,
 * {@code after}, {@code through} and {@code command}, then each turn's number and bytes.
 *
 * @param after the last turn before this entry: who has seen less has missed something
 * @param through the last turn of it; turns without changes are counted, not written
 * @param command the last command of the registry that it includes, and includes whole
 */
public record RingEntry(long term, long after, long through, long command, List<EncodedTurn> turns) {
    private static final int PLAIN_VERSION = 1;

    /** The version whose turns are deflated. */
    private static final int VERSION = 2;

    /** The ring limits the number of entries, and a burst of launches makes entries of megabytes. */
    private static final int DEFLATE_BYTES_MIN = 8 * 1024;

    private static final int HEADER_BYTES = 1 + 4 * Long.BYTES;

    private static final RecordCodec<Changes> CHANGES = RecordCodec.cbor(Changes.class);
    private static final RecordCodec<PackedOffers> PACKED = RecordCodec.cbor(PackedOffers.class);

    /** The first byte of a packed turn. No CBOR value starts with it, so an older reader rejects the turn. */
    private static final byte PACKED_MARK = (byte) 0xff;

    /** One turn's changes as bytes. */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and never changed
    public record EncodedTurn(long number, byte[] bytes) {
        static EncodedTurn of(long number, List<Change> changes) {
            var bytes = PackedOffers.of(changes)
                    .map(PACKED::encode)
                    .map(packed -> ByteBuffer.allocate(1 + packed.length)
                            .put(PACKED_MARK)
                            .put(packed)
                            .array())
                    .orElseGet(() -> CHANGES.encode(new Changes(changes)));
            return new EncodedTurn(number, bytes);
        }

        /**
         * Decodes them.
         *
         * @throws CodecException if the bytes are no changes that this release knows
         */
        public List<Change> changes() throws CodecException {
            return bytes.length > 0 && bytes[0] == PACKED_MARK
                    ? PACKED.decode(bytes, 1, bytes.length - 1).unpack()
                    : CHANGES.decode(bytes).changes();
        }
    }

    record Changes(List<Change> changes) {}

    public RingEntry {
        turns = List.copyOf(turns);
    }

    public byte[] encode() {
        var body = ByteBuffer.allocate(turns.stream()
                .mapToInt(turn -> Long.BYTES + Integer.BYTES + turn.bytes().length)
                .sum());
        turns.forEach(
                turn -> body.putLong(turn.number()).putInt(turn.bytes().length).put(turn.bytes()));
        boolean plain = body.capacity() < DEFLATE_BYTES_MIN;
        var stored = plain ? body.array() : deflate(body.array());
        return ByteBuffer.allocate(HEADER_BYTES + stored.length)
                .put((byte) (plain ? PLAIN_VERSION : VERSION))
                .putLong(term)
                .putLong(after)
                .putLong(through)
                .putLong(command)
                .put(stored)
                .array();
    }

    private static byte[] deflate(byte[] body) {
        var bytes = new ByteArrayOutputStream();
        var deflater = new Deflater(Deflater.BEST_SPEED);
        try (var out = new DeflaterOutputStream(bytes, deflater, DEFLATE_BYTES_MIN)) {
            out.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return bytes.toByteArray();
    }

    private static ByteBuffer inflateBody(byte[] entry) throws CodecException {
        try (var in =
                new InflaterInputStream(new ByteArrayInputStream(entry, HEADER_BYTES, entry.length - HEADER_BYTES))) {
            return ByteBuffer.wrap(in.readAllBytes());
        } catch (IOException e) {
            throw new CodecException("A ring buffer entry is truncated or corrupt.", e);
        }
    }

    /**
     * Reads an entry; the changes stay bytes.
     *
     * @throws CodecException if it is none, or a newer release's
     */
    public static RingEntry decode(byte[] bytes) throws CodecException {
        try {
            var in = ByteBuffer.wrap(bytes);
            int version = Byte.toUnsignedInt(in.get());
            if (version > VERSION) {
                throw new CodecException(
                        "A ring buffer entry has version %d, but this release supports up to version %d. Run the newer release."
                                .formatted(version, VERSION),
                        null);
            }
            long term = in.getLong();
            long after = in.getLong();
            long through = in.getLong();
            long command = in.getLong();
            if (version == VERSION) {
                in = inflateBody(bytes);
            }
            var turns = new ArrayList<EncodedTurn>();
            while (in.hasRemaining()) {
                long number = in.getLong();
                int length = in.getInt();
                if (length < 0 || length > in.remaining()) {
                    throw new CodecException("A ring buffer entry is truncated.", null);
                }
                var turn = new byte[length];
                in.get(turn);
                turns.add(new EncodedTurn(number, turn));
            }
            return new RingEntry(term, after, through, command, turns);
        } catch (BufferUnderflowException e) {
            throw new CodecException("A ring buffer entry is truncated.", e);
        }
    }
}
