package io.moorage.registry;

import io.moorage.registry.RegistryConfig.Member;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** An idle TCP connection to the leader's Raft port. If it closes and reconnecting is refused, the leader has exited. */
final class LeaderConnection implements AutoCloseable {
    private static final int CONNECT_MILLIS = 1_000;
    private static final long RECONNECT_MILLIS = 10;
    private static final long RETRY_MILLIS = 200;

    private final Thread thread;

    LeaderConnection(Member leader, Runnable onExit) {
        // Interrupting a virtual thread closes the socket that it is blocked on.
        thread = Thread.ofVirtual().name("registry-leader-connection").start(() -> watch(leader, onExit));
    }

    private static void watch(Member leader, Runnable onExit) {
        boolean wasConnected = false;
        while (!Thread.currentThread().isInterrupted()) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(leader.host(), leader.port()), CONNECT_MILLIS);
                wasConnected = true;
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (ConnectException refused) {
                if (wasConnected) {
                    onExit.run();
                }
                wasConnected = false;
            } catch (SocketTimeoutException | NoRouteToHostException | UnknownHostException unreachable) {
                wasConnected = false;
            } catch (IOException reset) {
                // The next attempt shows whether the leader still listens.
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(wasConnected ? RECONNECT_MILLIS : RETRY_MILLIS));
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
