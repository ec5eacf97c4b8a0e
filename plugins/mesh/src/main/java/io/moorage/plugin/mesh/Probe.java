package io.moorage.plugin.mesh;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A datagram to a closed port of a peer. Its kernel responds with "port unreachable", which proves both directions of the path,
 * also while the peer's agent is stopped. Linux sends one such response a second to each address.
 *
 * @param large whether the packet has the size of the MTU
 */
record Probe(String address, boolean large) {
    private static final int DISCARD_PORT = 9;
    private static final int HEADER_BYTES = 28;

    /** Sends the probes in their order, waits, and returns those that got a response. */
    static Set<Probe> exchange(Collection<Probe> probes, int mtu, Duration wait)
            throws IOException, InterruptedException {
        var channels = new HashMap<Probe, DatagramChannel>();
        try {
            for (var probe : probes) {
                var channel = DatagramChannel.open();
                channels.put(probe, channel);
                channel.configureBlocking(false);
                probe.send(channel, mtu);
            }
            Thread.sleep(wait);
            return channels.entrySet().stream()
                    .filter(entry -> hasResponse(entry.getValue()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        } finally {
            for (var channel : channels.values()) {
                channel.close();
            }
        }
    }

    private void send(DatagramChannel channel, int mtu) {
        try {
            channel.connect(new InetSocketAddress(address, DISCARD_PORT));
            channel.write(ByteBuffer.allocate(large ? mtu - HEADER_BYTES : 1));
        } catch (IOException noRoute) {
            // It counts as lost.
        }
    }

    private static boolean hasResponse(DatagramChannel channel) {
        try {
            return channel.isConnected() && channel.read(ByteBuffer.allocate(1)) > 0;
        } catch (PortUnreachableException response) {
            return true;
        } catch (IOException otherError) {
            return false;
        }
    }
}
