package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Delivers connections to virtual addresses to one listening socket per network namespace, without binding their ports.
 * It uses a BPF program of type {@code sk_lookup}; see Documentation/bpf/prog_sk_lookup.rst in Linux. The kernel removes
 * the program when this process exits. One thread at a time updates it.
 */
final class SocketSteering {
    /** Virtual addresses and their open ports together. Their map takes about 10 MiB of the kernel's memory. */
    private static final int ENTRIES_MAX = 1 << 17;

    private static final int HASH_MAP = 1;
    private static final int SOCKET_MAP = 15;
    private static final int LOOKUP_PROGRAM = 30;
    private static final int LOOKUP_HOOK = 36;
    private static final int RLIMIT_MEMLOCK = 8;

    /** The kernel's map of address and port pairs to 1, or to 0 while they refuse connections. Port 0 marks the address as virtual. */
    private final int endpoints;

    private final Map<Endpoint, Long> entered = new HashMap<>();

    SocketSteering() throws IOException {
        // Before Linux 5.11, maps count as locked memory.
        Syscalls.setrlimit(RLIMIT_MEMLOCK, new long[] {-1, -1});
        endpoints = Bpf.createMap(HASH_MAP, Long.BYTES, ENTRIES_MAX);
    }

    /** Returns the descriptor of the map, for other programs that need the virtual addresses. */
    int endpoints() {
        return endpoints;
    }

    /**
     * Opens the ports that have instances or a queue, unless they are in an outage. Connections to all others are refused. The address
     * of a deleted service stays virtual, so that a client that remembers it cannot reach whatever listens on all of the host's addresses.
     */
    void update(ForwardingTable table, Predicate<Endpoint> inOutage) throws IOException {
        for (var old : List.copyOf(entered.keySet())) {
            if (old.port() != 0 && !table.isOpen(old)) {
                Bpf.delete(endpoints, key(old));
                entered.remove(old);
            }
        }
        for (var route : table.routes().keySet()) {
            enter(new Endpoint(route.host(), 0), 1);
            if (table.isOpen(route)) {
                enter(route, inOutage.test(route) ? 0 : 1);
            }
        }
    }

    private void enter(Endpoint endpoint, long value) throws IOException {
        if (entered.getOrDefault(endpoint, -1L) != value) {
            Bpf.put(endpoints, key(endpoint), value);
            entered.put(endpoint, value);
        }
    }

    private static byte[] key(Endpoint endpoint) throws IOException {
        return Bpf.buffer(Long.BYTES)
                .put(InetAddress.getByName(endpoint.host()).getAddress())
                .putInt(endpoint.port())
                .array();
    }

    /** Starts steering in a namespace. Returns a descriptor; closing it stops the steering. */
    int attach(int namespace, int listener) throws IOException {
        int sockets = Bpf.createMap(SOCKET_MAP, Integer.BYTES, 1);
        try {
            Bpf.put(sockets, new byte[Integer.BYTES], listener);
            return Bpf.attach(SteeringProgram.assemble(endpoints, sockets), LOOKUP_PROGRAM, LOOKUP_HOOK, namespace);
        } finally {
            Syscalls.close(sockets);
        }
    }
}
