package io.moorage.batch.engine;

import io.moorage.api.Blob;
import io.moorage.workload.launch.Evictions;
import java.nio.ByteBuffer;

/**
 * What became of {@link #SIZE} neighbouring tasks, in columns: seven bytes a task, in memory as in the registry. A task that ends
 * costs one put of a whole chunk; small chunks make that cheap, and a job of the largest size still can put all of its own in one
 * turn (3 MiB).
 */
final class OutcomeChunk {
    static final int SIZE = 128;
    static final int LAUNCHES_MAX = 0xffff;
    /** Of the first byte. */
    static final int VERSION = 1;

    private static final int BYTES = 1 + SIZE * 7;

    private static final int KIND_BITS = 4;
    private static final int KIND_MASK = (1 << KIND_BITS) - 1;

    /** The outcome's number in the low bits, and the task's evictions in the high bits. */
    private final byte[] kinds = new byte[SIZE];

    private final byte[] details = new byte[SIZE];
    private final byte[] tries = new byte[SIZE];
    private final char[] launches = new char[SIZE];
    private final char[] agents = new char[SIZE];

    /** The high bits of the launches. Empty unless a job with {@code reuse} has launched that many slots. */
    private char[] highLaunches = new char[0];

    Outcome outcome(int at) {
        return new Outcome(kind(at), details[at] & 0xff);
    }

    Outcome.Kind kind(int at) {
        return Outcome.Kind.of(kinds[at] & KIND_MASK);
    }

    int evictions(int at) {
        return kinds[at] >> KIND_BITS;
    }

    void evictions(int at, int count) {
        kinds[at] = (byte) (count << KIND_BITS | (kinds[at] & KIND_MASK));
    }

    /** Since a user last asked for it. */
    int tries(int at) {
        return tries[at];
    }

    /** In all; the last one is part of the task's id. */
    int launches(int at) {
        return launches[at] | (highLaunches.length == 0 ? 0 : highLaunches[at] << Character.SIZE);
    }

    /** The number of the agent of the last launch that ended; 0 if there is none. */
    int agent(int at) {
        return agents[at];
    }

    void set(int at, Outcome outcome, int triesNow) {
        kinds[at] = (byte) (evictions(at) << KIND_BITS | outcome.kind().number());
        details[at] = (byte) outcome.detail();
        tries[at] = (byte) triesNow;
    }

    void launched(int at, int launch, int agent) {
        launches[at] = (char) launch;
        agents[at] = (char) agent;
        if (launch > LAUNCHES_MAX && highLaunches.length == 0) {
            highLaunches = new char[SIZE];
        }
        if (highLaunches.length > 0) {
            highLaunches[at] = (char) (launch >> Character.SIZE);
        }
    }

    Blob encode() {
        var bytes = ByteBuffer.allocate(BYTES + highLaunches.length * Character.BYTES);
        bytes.put((byte) VERSION).put(kinds).put(details).put(tries);
        bytes.asCharBuffer().put(launches).put(agents).put(highLaunches);
        return Blob.of(bytes.array());
    }

    /** @throws IllegalArgumentException if these are no bytes of ours */
    static OutcomeChunk decode(Blob blob) {
        if (blob.length() != BYTES && blob.length() != BYTES + SIZE * Character.BYTES) {
            throw new IllegalArgumentException(
                    "the record size in bytes is %d, expected %d".formatted(blob.length(), BYTES));
        }
        var chunk = new OutcomeChunk();
        var bytes = ByteBuffer.wrap(blob.toBytes(), 1, blob.length() - 1);
        chunk.highLaunches = new char[(blob.length() - BYTES) / Character.BYTES];
        bytes.get(chunk.kinds).get(chunk.details).get(chunk.tries);
        bytes.asCharBuffer().get(chunk.launches).get(chunk.agents).get(chunk.highLaunches);
        for (byte kind : chunk.kinds) {
            Outcome.Kind.of(kind >> KIND_BITS > Evictions.MAX || kind < 0 ? kind : kind & KIND_MASK);
        }
        return chunk;
    }
}
