package io.moorage.agent.daemon.volumes.copy;

import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.NamedVolume;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Connects the two agents of a move. */
public interface MoveConnector {
    /** Blocks until the other agent of the order's move has connected too. */
    Connection connect(NamedVolume order, MoveProtocol.Side side) throws IOException;

    /** A byte stream in each direction. Both block, are interruptible, and fail when the other agent or the leader is gone. */
    interface Connection extends AutoCloseable {
        InputStream input();

        OutputStream output();

        /** Throws if the connection has ended. */
        void check() throws IOException;

        /** Ends the connection with a cause for the other agent. */
        void fail(String cause);

        @Override
        void close();
    }
}
