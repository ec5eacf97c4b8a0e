package io.moorage.engine.turn;

import io.moorage.engine.change.DurableChange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * How several turns' changes become one command of the registry: a version, the number of turns, then each turn's
 * bytes with its length. What is cut short is never taken for a shorter one.
 */
final class CommandFraming {
    static final int VERSION = 1;

    private CommandFraming() {}

    /** A consumer of encoded turns. */
    interface TurnReader {
        void read(byte[] turn) throws IOException;
    }

    /** Encodes changes as consecutive turns of at most {@link Leadership#COMMAND_BYTES}, unless one change is larger. */
    static List<byte[]> encodeInParts(List<DurableChange> changes, ChangeCodec codec) {
        var bytes = codec.encode(changes);
        int half = changes.size() / 2;
        if (half == 0 || bytes.length <= Leadership.COMMAND_BYTES) {
            return List.of(bytes);
        }
        var parts = new ArrayList<>(encodeInParts(changes.subList(0, half), codec));
        parts.addAll(encodeInParts(changes.subList(half, changes.size()), codec));
        return parts;
    }

    static byte[] join(List<byte[]> turns) {
        var bytes = new ByteArrayOutputStream();
        try {
            write(turns, turn -> turn, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Encodes and writes one turn at a time. */
    static <T> void write(List<T> turns, Function<T, byte[]> encoder, OutputStream stream) throws IOException {
        var out = new DataOutputStream(stream);
        out.writeByte(VERSION);
        out.writeInt(turns.size());
        for (var turn : turns) {
            var bytes = encoder.apply(turn);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    static List<byte[]> split(byte[] command) throws IOException {
        var turns = new ArrayList<byte[]>();
        read(new ByteArrayInputStream(command), turns::add);
        return turns;
    }

    /** Reads one turn at a time, to the end of the stream. */
    static void read(InputStream stream, TurnReader reader) throws IOException {
        var in = new DataInputStream(stream);
        try {
            int version = in.readUnsignedByte();
            if (version > VERSION) {
                throw new IOException(
                        "A registry command has version %d, but this release supports up to version %d. Run the newer release."
                                .formatted(version, VERSION));
            }
            for (int count = in.readInt(); count > 0; count--) {
                int length = in.readInt();
                var turn = stream.readNBytes(Math.max(0, length));
                if (turn.length != length) {
                    throw new EOFException();
                }
                reader.read(turn);
            }
        } catch (EOFException e) {
            throw new IOException("A registry command is truncated.", e);
        }
        long trailing = stream.transferTo(OutputStream.nullOutputStream());
        if (trailing > 0) {
            throw new IOException("A registry command has unexpected trailing data (length %d).".formatted(trailing));
        }
    }
}
