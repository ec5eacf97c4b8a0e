package io.moorage.master.membership;

import io.moorage.master.peers.MasterAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Where this master listens, which may be a wildcard address, and its configured hostname. */
public record ListenAddress(String host, Optional<String> hostname, int port) {
    /** The address at which another master reaches this one. */
    public MasterAddress seenFrom(MasterAddress other) throws IOException {
        var local = InetAddress.getByName(host);
        var remote = InetAddress.getByName(other.host());
        if (local.isLoopbackAddress() && !remote.isLoopbackAddress()) {
            throw new IOException(
                    "Master %s cannot reach %s:%d, which is a loopback address. Restart that master with --http HOST:PORT and --cluster-secret."
                            .formatted(other, host, port));
        }
        var name = !local.isAnyLocalAddress() ? host : hostname.isPresent() ? hostname.get() : sourceAddress(remote);
        return MasterAddress.parse(
                (name.contains(":") && !name.startsWith("[") ? "[" + name + "]" : name) + ":" + port);
    }

    /** Connecting a UDP socket selects a route and sends nothing. */
    private String sourceAddress(InetAddress remote) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(remote, port));
            return socket.getLocalAddress().getHostAddress();
        }
    }
}
