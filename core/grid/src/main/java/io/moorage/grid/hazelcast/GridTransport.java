package io.moorage.grid.hazelcast;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** Carries and authenticates the connections between members. Called on Hazelcast's threads; may block briefly. */
public interface GridTransport {
    /** The name under which the other members know this one. */
    String self();

    /** The names of the other members; may change at any time. */
    List<String> peers();

    /** Connects the socket so that its bytes reach that member's port. */
    void connect(String peer, Socket socket) throws IOException;

    /** Checks a connection to this member's port before Hazelcast reads from it; throws unless a member opened it. */
    void accept(Socket socket) throws IOException;
}
