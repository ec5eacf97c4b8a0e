package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.cluster.RelayMark;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Connects to a port of a task from inside the task's network, with a socket that belongs to the task's user. Blocks. */
public record TaskSockets(HostUsers users, String hostIp) {
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int CONNECT_MILLIS = 5_000;

    /**
     * Opens a connection.
     *
     * @param port the port in the task's own network
     * @param hostPort the only port that may be used on the host's network
     */
    public Socket connect(ContainerConfig container, long pid, int port, Optional<Integer> hostPort)
            throws IOException {
        var process = Path.of("/proc", Long.toString(pid));
        var owner = owner(container, process);
        // A socket keeps the namespace and the user of the thread that created it. That thread is not used again.
        var connection = new FutureTask<>(() -> {
            boolean entered = enterNetwork(process);
            var addresses = addresses(entered);
            owner.ifPresent(TaskSockets::become);
            return connect(
                    addresses,
                    entered ? port : hostPort.orElseThrow(() -> new IOException("cannot enter the task's network")));
        });
        Thread.ofPlatform().name("port-forward").start(connection);
        try {
            return connection.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private record Owner(int uid, int gid) {}

    /** Returns the user that the task names, or else that of an image's main process; empty for the agent's own. */
    private Optional<Owner> owner(ContainerConfig container, Path process) throws IOException {
        var named = users.fetching(container.task()).map(user -> new Owner(user.uid(), user.gid()));
        if (named.isPresent() || !container.hasImage()) {
            return named;
        }
        var status = Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1);
        return Optional.of(new Owner(id(status, "Uid:"), id(status, "Gid:")));
    }

    private static int id(List<String> status, String field) {
        var line =
                status.stream().filter(one -> one.startsWith(field)).findFirst().orElseThrow();
        return Integer.parseUnsignedInt(line.substring(line.lastIndexOf('\t') + 1));
    }

    /** Has no effect unless the agent is root. */
    private static void become(Owner owner) {
        Syscalls.setfsgid(owner.gid());
        Syscalls.setfsuid(owner.uid());
    }

    /** Returns false if the process is on the agent's network, or if the agent may not enter another. */
    private static boolean enterNetwork(Path process) throws IOException {
        int namespace = Syscalls.open(process.resolve("ns/net").toString(), 0);
        if (namespace < 0) {
            return false;
        }
        try {
            return !Files.isSameFile(Path.of("/proc/self/fd/" + namespace), Path.of("/proc/self/ns/net"))
                    && Syscalls.setns(namespace, CLONE_NEWNET) == 0;
        } finally {
            Syscalls.close(namespace);
        }
    }

    private List<InetAddress> addresses(boolean ownNetwork) throws IOException {
        var addresses = new LinkedHashSet<InetAddress>();
        for (var loopback : List.of("127.0.0.1", "::1")) {
            addresses.addAll(List.of(InetAddress.getAllByName(loopback)));
        }
        if (ownNetwork) {
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(Inet4Address.class::isInstance)
                    .forEach(addresses::add);
        } else {
            addresses.add(InetAddress.getByName(hostIp));
        }
        return List.copyOf(addresses);
    }

    private static Socket connect(List<InetAddress> addresses, int port) throws IOException {
        var failure = new IOException("nothing accepts connections on port " + port);
        for (var address : addresses) {
            var socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
                if (address.isLoopbackAddress()) {
                    socket.setTrafficClass(RelayMark.TRAFFIC_CLASS);
                }
                socket.setTcpNoDelay(true);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }
}
