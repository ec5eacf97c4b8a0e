package io.moorage.agent.runtime;

import io.moorage.api.cluster.RelayMark;
import io.moorage.api.isolation.PortFilter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Opens the agent's own connections to tasks, which a {@link PortFilter} admits by their mark. */
public final class MarkedSockets {
    private MarkedSockets() {}

    /** Connects, with the mark only on the handshake. A loopback connection then gets the {@link RelayMark}. */
    public static void connect(Socket socket, InetSocketAddress address, int timeoutMillis, boolean marked)
            throws IOException {
        if (marked) {
            socket.setTrafficClass(PortFilter.AGENT_DSCP << 2);
        }
        socket.connect(address, timeoutMillis);
        if (socket.getLocalAddress().isLoopbackAddress()) {
            socket.setTrafficClass(RelayMark.TRAFFIC_CLASS);
        } else if (marked) {
            socket.setTrafficClass(0);
        }
    }
}
