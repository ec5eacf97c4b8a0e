package io.moorage.agent.runtime.forwarder;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Delivers connections to virtual addresses to one listening socket per network namespace, without binding their ports.
 * It uses a BPF program of type {@code sk_lookup}; see Documentation/bpf/prog_sk_lookup.rst in Linux. The kernel removes
 * the program when this process exits. Used by one thread at a time.
 */
final class SocketSteering {
    /** The number of bpf(2) on the supported processors, which are little-endian. */
    static final Map<String, Integer> SYSCALL = Map.of("amd64", 321, "aarch64", 280);

    /** Virtual addresses and their open ports together. */
    private static final int ENTRIES_MAX = 1 << 17;

    private static final int MAP_CREATE = 0;
    private static final int MAP_UPDATE = 2;
    private static final int MAP_DELETE = 3;
    private static final int PROGRAM_LOAD = 5;
    private static final int LINK_CREATE = 28;
    private static final int HASH_MAP = 1;
    private static final int SOCKET_MAP = 15;
    private static final int NO_PREALLOCATION = 1;
    private static final int LOOKUP_PROGRAM = 30;
    private static final int LOOKUP_HOOK = 36;
    private static final int RLIMIT_MEMLOCK = 8;
    private static final int ATTRIBUTES_BYTES = 72;

    /** The kernel's set of address and port pairs. Port 0 marks the address as virtual. */
    private final int endpoints;

    private final Set<Endpoint> entered = new HashSet<>();

    SocketSteering() throws IOException {
        // Before Linux 5.11, maps count as locked memory.
        Syscalls.setrlimit(RLIMIT_MEMLOCK, new long[] {-1, -1});
        endpoints = createMap(HASH_MAP, Long.BYTES, ENTRIES_MAX, NO_PREALLOCATION);
    }

    /**
     * Opens the ports that have instances; connections to all others are refused. The address of a deleted service stays
     * virtual, so that a client that remembers it cannot reach whatever listens on all of the host's addresses.
     */
    void update(Map<Endpoint, List<Endpoint>> routes) throws IOException {
        for (var old : List.copyOf(entered)) {
            if (old.port() != 0 && routes.getOrDefault(old, List.of()).isEmpty()) {
                changeMap(MAP_DELETE, endpoints, key(old), 0);
                entered.remove(old);
            }
        }
        for (var route : routes.entrySet()) {
            enter(new Endpoint(route.getKey().host(), 0));
            if (!route.getValue().isEmpty()) {
                enter(route.getKey());
            }
        }
    }

    private void enter(Endpoint endpoint) throws IOException {
        if (!entered.contains(endpoint)) {
            changeMap(MAP_UPDATE, endpoints, key(endpoint), 1);
            entered.add(endpoint);
        }
    }

    private static byte[] key(Endpoint endpoint) throws IOException {
        return buffer(Long.BYTES)
                .put(InetAddress.getByName(endpoint.host()).getAddress())
                .putInt(endpoint.port())
                .array();
    }

    /** Starts steering in a namespace. Returns a descriptor; closing it stops the steering. */
    int attach(int namespace, int listener) throws IOException {
        int sockets = createMap(SOCKET_MAP, Integer.BYTES, 1, 0);
        int program = -1;
        try {
            changeMap(MAP_UPDATE, sockets, new byte[Integer.BYTES], listener);
            program = load(SteeringProgram.assemble(endpoints, sockets));
            var link = attributes().putInt(program).putInt(namespace).putInt(LOOKUP_HOOK);
            return bpf(LINK_CREATE, link, "attach the BPF program");
        } finally {
            Syscalls.close(program);
            Syscalls.close(sockets);
        }
    }

    private static int createMap(int type, int keyBytes, int entries, int flags) throws IOException {
        var map = attributes().putInt(type).putInt(keyBytes).putInt(Long.BYTES);
        return bpf(MAP_CREATE, map.putInt(entries).putInt(flags), "create a BPF map");
    }

    private static void changeMap(int command, int map, byte[] key, long value) throws IOException {
        try (var keyMemory = memory(key);
                var valueMemory = memory(buffer(Long.BYTES).putLong(value).array())) {
            var change = attributes().putLong(map).putLong(Pointer.nativeValue(keyMemory));
            bpf(
                    command,
                    change.putLong(command == MAP_UPDATE ? Pointer.nativeValue(valueMemory) : 0),
                    "change a BPF map");
        }
    }

    private static int load(byte[] instructions) throws IOException {
        try (var code = memory(instructions);
                var noLicense = memory(new byte[1])) {
            var program = attributes()
                    .putInt(LOOKUP_PROGRAM)
                    .putInt(instructions.length / Long.BYTES)
                    .putLong(Pointer.nativeValue(code))
                    .putLong(Pointer.nativeValue(noLicense))
                    .putInt(ATTRIBUTES_BYTES - Integer.BYTES, LOOKUP_HOOK); // expected_attach_type
            return bpf(PROGRAM_LOAD, program, "load the BPF program");
        }
    }

    private static int bpf(int command, ByteBuffer attributes, String action) throws IOException {
        var bytes = new byte[ATTRIBUTES_BYTES];
        attributes.get(0, bytes);
        try (var memory = memory(bytes)) {
            int number = SYSCALL.getOrDefault(System.getProperty("os.arch"), -1);
            return Syscalls.checked(Syscalls.syscall(number, command, memory, memory.size()), action);
        }
    }

    /** Returns an empty {@code union bpf_attr}. */
    private static ByteBuffer attributes() {
        return buffer(ATTRIBUTES_BYTES);
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    private static Memory memory(byte[] bytes) {
        var memory = new Memory(bytes.length);
        memory.write(0, bytes, 0, bytes.length);
        return memory;
    }
}
