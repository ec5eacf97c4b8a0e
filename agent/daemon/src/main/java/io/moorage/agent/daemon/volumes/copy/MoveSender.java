package io.moorage.agent.daemon.volumes.copy;

import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.NamedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** The source's side of one attempt to move a volume. It only reads the volume. Blocks; interruptible; not thread-safe. */
public final class MoveSender implements AutoCloseable {
    private final MoveConnector.Connection connection;
    private final ChangeEncoder encoder;
    private final TreeDiffer differ;

    private MoveSender(MoveConnector.Connection connection, Path data, Path scratch, LongConsumer progress)
            throws IOException {
        this.connection = connection;
        encoder = new ChangeEncoder(connection.output(), progress);
        differ = new TreeDiffer(data, scratch, encoder);
    }

    /**
     * Connects to the target.
     *
     * @param scratch a directory of the agent for the index
     * @param progress receives the bytes sent so far, after every write
     */
    public static MoveSender open(
            MoveConnector connector, NamedVolume order, Path data, Path scratch, LongConsumer progress)
            throws IOException {
        var connection = connector.connect(order, MoveProtocol.Side.SOURCE);
        try {
            return new MoveSender(connection, data, scratch, progress);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** Copies the volume while its tasks run, and returns once the target has flushed that. */
    public void copyAhead() throws IOException {
        TreeDiffer.converge(() -> send(ChangeEncoder.PASS_AHEAD));
    }

    /** Throws if the target or the leader is gone. Does not block. */
    public void check() throws IOException {
        connection.check();
    }

    /** Sends the remaining changes, and returns once they are durable on the target. Nothing may write to the volume. */
    public void sendLast() throws IOException {
        send(ChangeEncoder.LAST_PASS);
    }

    private long send(int kind) throws IOException {
        try {
            check();
            long changed = differ.pass();
            encoder.endPass(kind);
            if (connection.input().read() != kind) {
                throw new IOException("the target did not confirm the copy");
            }
            return changed;
        } catch (IOException e) {
            connection.fail("the source failed: " + e.getMessage());
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
        differ.close();
    }
}
