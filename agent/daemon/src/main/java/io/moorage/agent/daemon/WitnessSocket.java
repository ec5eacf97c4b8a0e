package io.moorage.agent.daemon;

import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.AgentOutput;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.link.PeerMessage;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The UDP port on which agents ask each other whether they have a leader. It has the number of the agent's HTTP port. */
final class WitnessSocket {
    private static final int DATAGRAM_BYTES_MAX = 512;
    private static final Duration PLACE_CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final RecordCodec<PeerMessage> CODEC = RecordCodec.cbor(PeerMessage.class);
    private static final Logger LOG = LoggerFactory.getLogger(WitnessSocket.class);

    private final Vertx vertx;
    private final KnownMasters masters;
    private final String ip;
    private final int port;
    private final boolean meshed;
    private final DatagramSocket socket;
    private final AtomicBoolean bindStarted = new AtomicBoolean();
    private volatile boolean listening;
    private volatile boolean besideMaster = true;

    WitnessSocket(Vertx vertx, KnownMasters masters, String ip, int port, boolean meshed) {
        this.vertx = vertx;
        this.masters = masters;
        this.ip = ip;
        this.port = port;
        this.meshed = meshed;
        socket = vertx.createDatagramSocket(new DatagramSocketOptions().setIpV6(ip.contains(":")));
    }

    void start(Consumer<AgentInput> receiver) {
        socket.handler(packet -> receive(packet, receiver));
        vertx.setPeriodic(
                1,
                PLACE_CHECK_INTERVAL.toMillis(),
                timer -> Thread.startVirtualThread(() -> {
                    checkPlace();
                    listen();
                }));
    }

    /**
     * Returns the agent's address, or all addresses if the host does not have it, as behind NAT. An agent in the mesh waits for its
     * address instead, because the others may be public.
     */
    Optional<String> listenAddress() throws IOException {
        if (isLocal(ip)) {
            return Optional.of(ip);
        }
        return meshed ? Optional.empty() : Optional.of(ip.contains(":") ? "::" : "0.0.0.0");
    }

    private void listen() {
        try {
            listenAddress()
                    .filter(address -> !bindStarted.getAndSet(true))
                    .ifPresent(address -> socket.listen(port, address)
                            .onSuccess(bound -> listening = true)
                            .onFailure(this::cannotListen));
        } catch (IOException e) {
            cannotListen(e);
        }
    }

    private void cannotListen(Throwable error) {
        LOG.warn(
                "Cannot listen on UDP port {}: {}. If this agent is cut off, its services may run twice. Free the port, or choose another with --http.",
                port,
                error.getMessage());
    }

    /** A lost datagram is an expected result, so errors are not reported. */
    void send(AgentOutput.SendToPeer order) {
        if (listening && order.port() > 0) {
            socket.send(Buffer.buffer(CODEC.encode(order.message())), order.port(), order.ip())
                    .onFailure(error -> LOG.debug("Cannot send to agent {}: {}", order.ip(), error.toString()));
        }
    }

    private void receive(DatagramPacket packet, Consumer<AgentInput> receiver) {
        if (packet.data().length() > DATAGRAM_BYTES_MAX) {
            return;
        }
        try {
            var message = CODEC.decode(packet.data().getBytes());
            var sender = packet.sender();
            receiver.accept(new AgentInput.FromPeer(sender.hostAddress(), sender.port(), message, besideMaster));
        } catch (CodecException e) {
            LOG.debug("Dropped a datagram from {}: {}", packet.sender(), e.getMessage());
        }
    }

    /**
     * Resolves names, so it may block. A master whose name does not resolve may be on this host. The mesh's relays are on the
     * masters' hosts, so an agent in the mesh can fall silent together with them too.
     */
    private void checkPlace() {
        boolean beside = meshed || masters.all().isEmpty();
        for (var master : masters.all()) {
            try {
                beside |= master.host().equals(ip) || isLocal(master.host());
            } catch (IOException e) {
                beside = true;
            }
        }
        besideMaster = beside;
    }

    private static boolean isLocal(String host) throws IOException {
        for (var address : InetAddress.getAllByName(host)) {
            if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
                return true;
            }
        }
        return false;
    }
}
