package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The socket that accepts all connections to virtual addresses in one network namespace.
 *
 * <p>While a connection to a port is open or closing, a task in this namespace can bind that port only with
 * {@code SO_REUSEADDR}.
 */
final class NamespaceListener {
    /** No service uses this port, and it is outside the ranges for tasks and for outgoing connections. */
    private static final int PORT = 1;

    private static final int BACKLOG = 4096;
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int IP_FREEBIND = 15;
    private static final Duration ERROR_PAUSE = Duration.ofMillis(100);

    private final ServerSocketChannel socket;
    private final int steeringLink;

    private NamespaceListener(ServerSocketChannel socket, int steeringLink) {
        this.socket = socket;
        this.steeringLink = steeringLink;
    }

    static NamespaceListener open(Network network, String address, SocketSteering steering) throws IOException {
        int namespace = Syscalls.checked(Syscalls.open(network.path(), 0), "open '" + network.path() + "'");
        try {
            if (!Files.getAttribute(Path.of("/proc/self/fd/" + namespace), "unix:ino")
                    .equals(network.inode())) {
                throw new IOException("'" + network.path() + "' is now another namespace");
            }
            return listen(socketIn(namespace), namespace, address, steering);
        } finally {
            Syscalls.close(namespace);
        }
    }

    private static NamespaceListener listen(
            ServerSocketChannel socket, int namespace, String address, SocketSteering steering) throws IOException {
        try {
            int descriptor = Syscalls.descriptor(socket);
            // The loopback device of a starting container may still be down.
            Syscalls.setsockopt(descriptor, 0, IP_FREEBIND, new int[] {1}, Integer.BYTES);
            socket.bind(new InetSocketAddress(address, PORT), BACKLOG);
            return new NamespaceListener(socket, steering.attach(namespace, descriptor));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** A socket stays in the namespace of the thread that created it. That thread is not used again. */
    private static ServerSocketChannel socketIn(int namespace) throws IOException {
        var creation = new FutureTask<>(() -> {
            Syscalls.checked(Syscalls.setns(namespace, CLONE_NEWNET), "enter a network namespace");
            return ServerSocketChannel.open(StandardProtocolFamily.INET);
        });
        Thread.ofPlatform().start(creation);
        try {
            return creation.get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Passes each connection to the handler, which must not block. Returns when the listener is closed. */
    void accept(Consumer<SocketChannel> handler) {
        while (socket.isOpen()) {
            try {
                handler.accept(socket.accept());
            } catch (IOException closedOrOutOfDescriptors) {
                LockSupport.parkNanos(ERROR_PAUSE.toNanos());
            }
        }
    }

    /** Accepted connections stay open. */
    void close() throws IOException {
        socket.close();
        // This waits for the kernel's readers, for tens of milliseconds.
        Thread.ofPlatform().start(() -> Syscalls.close(steeringLink));
    }
}
