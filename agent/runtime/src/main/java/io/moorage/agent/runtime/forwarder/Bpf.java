package io.moorage.agent.runtime.forwarder;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.OptionalLong;

/** The commands of bpf(2) that the forwarder uses. The values of all maps have 64 bits. */
final class Bpf {
    /** The number of bpf(2) on the supported processors, which are little-endian. */
    static final Map<String, Integer> SYSCALL = Map.of("amd64", 321, "aarch64", 280);

    private static final int MAP_CREATE = 0;
    private static final int MAP_LOOKUP = 1;
    private static final int MAP_UPDATE = 2;
    private static final int MAP_DELETE = 3;
    private static final int PROGRAM_LOAD = 5;
    private static final int LINK_CREATE = 28;
    private static final int ATTRIBUTES_BYTES = 72;

    private Bpf() {}

    /** Allocates all entries now. Otherwise they come from a small reserve, which a series of insertions can empty. */
    static int createMap(int type, int keyBytes, int entries) throws IOException {
        var map = attributes().putInt(type).putInt(keyBytes).putInt(Long.BYTES);
        return Syscalls.checked(call(MAP_CREATE, map.putInt(entries)), "create a BPF map");
    }

    static OptionalLong get(int map, byte[] key) {
        try (var value = new Memory(Long.BYTES)) {
            return onEntry(MAP_LOOKUP, map, key, Pointer.nativeValue(value)) < 0
                    ? OptionalLong.empty()
                    : OptionalLong.of(value.getLong(0));
        }
    }

    static void put(int map, byte[] key, long value) throws IOException {
        try (var memory = memory(buffer(Long.BYTES).putLong(value).array())) {
            Syscalls.checked(onEntry(MAP_UPDATE, map, key, Pointer.nativeValue(memory)), "change a BPF map");
        }
    }

    static void delete(int map, byte[] key) throws IOException {
        Syscalls.checked(onEntry(MAP_DELETE, map, key, 0), "change a BPF map");
    }

    /** Runs a program at a hook of a namespace or cgroup, until the returned descriptor is closed. */
    static int attach(byte[] instructions, int type, int hook, int target) throws IOException {
        int program = load(instructions, type, hook);
        try {
            var link = attributes().putInt(program).putInt(target).putInt(hook);
            return Syscalls.checked(call(LINK_CREATE, link), "attach the BPF program");
        } finally {
            Syscalls.close(program);
        }
    }

    static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    private static int load(byte[] instructions, int type, int hook) throws IOException {
        try (var code = memory(instructions);
                var noLicense = memory(new byte[1])) {
            var program = attributes()
                    .putInt(type)
                    .putInt(instructions.length / Long.BYTES)
                    .putLong(Pointer.nativeValue(code))
                    .putLong(Pointer.nativeValue(noLicense))
                    .putInt(ATTRIBUTES_BYTES - Integer.BYTES, hook); // expected_attach_type
            return Syscalls.checked(call(PROGRAM_LOAD, program), "load the BPF program");
        }
    }

    private static long onEntry(int command, int map, byte[] key, long valueAddress) {
        try (var memory = memory(key)) {
            return call(
                    command,
                    attributes()
                            .putLong(map)
                            .putLong(Pointer.nativeValue(memory))
                            .putLong(valueAddress));
        }
    }

    private static long call(int command, ByteBuffer attributes) {
        var bytes = new byte[ATTRIBUTES_BYTES];
        attributes.get(0, bytes);
        try (var memory = memory(bytes)) {
            int number = SYSCALL.getOrDefault(System.getProperty("os.arch"), -1);
            return Syscalls.syscall(number, command, memory, memory.size());
        }
    }

    /** Returns an empty {@code union bpf_attr}. */
    private static ByteBuffer attributes() {
        return buffer(ATTRIBUTES_BYTES);
    }

    private static Memory memory(byte[] bytes) {
        var memory = new Memory(bytes.length);
        memory.write(0, bytes, 0, bytes.length);
        return memory;
    }
}
