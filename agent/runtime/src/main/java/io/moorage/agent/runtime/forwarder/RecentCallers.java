package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The users that last connected to virtual addresses. A closed socket has no owner but keeps its cookie, a number that
 * the kernel never reuses. A BPF program on the root cgroup therefore records the user by cookie during connect(2). The
 * kernel removes the program when this process exits. Thread-safe.
 *
 * <p>This needs cgroup v2 at {@code /sys/fs/cgroup} or {@code /sys/fs/cgroup/unified}.
 */
final class RecentCallers {
    /** Several times the connections that can wait to be accepted. The oldest entries are dropped. */
    private static final int ENTRIES_MAX = 1 << 15;

    private static final int LRU_MAP = 9;
    private static final int ADDRESS_PROGRAM = 18;
    private static final int CONNECT_4_HOOK = 10;
    private static final int CONNECT_6_HOOK = 11;

    // Offsets in struct bpf_sock_addr. An IPv6 socket, such as Java's, has an IPv4 address in its last four bytes.
    private static final int ADDRESS_4 = 4;
    private static final int ADDRESS_6_END = 20;

    private final int users;

    RecentCallers() throws IOException {
        users = Bpf.createMap(LRU_MAP, Long.BYTES, ENTRIES_MAX);
    }

    /** Starts recording the connections to the addresses in {@link SocketSteering#endpoints}. */
    void record(int endpoints) throws IOException {
        var root = Stream.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified")
                .filter(path -> Files.exists(Path.of(path, "cgroup.controllers")))
                .findFirst()
                .orElseThrow(() -> new IOException("cgroup v2 is not mounted"));
        int cgroup = Syscalls.checked(Syscalls.open(root, 0), "open '" + root + "'");
        try {
            Bpf.attach(SteeringProgram.recorder(ADDRESS_4, endpoints, users), ADDRESS_PROGRAM, CONNECT_4_HOOK, cgroup);
            Bpf.attach(
                    SteeringProgram.recorder(ADDRESS_6_END, endpoints, users), ADDRESS_PROGRAM, CONNECT_6_HOOK, cgroup);
        } finally {
            Syscalls.close(cgroup);
        }
    }

    OptionalInt uid(long cookie) {
        // The upper half of a value is the group.
        return Bpf.get(users, Bpf.buffer(Long.BYTES).putLong(cookie).array()).stream()
                .mapToInt(ids -> (int) ids)
                .findFirst();
    }
}
