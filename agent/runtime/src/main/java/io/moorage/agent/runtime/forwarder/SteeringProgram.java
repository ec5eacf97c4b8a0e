package io.moorage.agent.runtime.forwarder;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The forwarder's BPF programs, in the instruction set of RFC 9669. That of {@link SocketSteering} is:
 *
 * <pre>
 * if (address, 0) is not in endpoints: look up the socket as usual
 * if neither (address, port) nor (address, OTHER_PORTS) is in endpoints: refuse
 * if the value of that entry is 0: refuse
 * deliver to sockets[0], or refuse if that fails, as it does for UDP
 * </pre>
 */
final class SteeringProgram {
    private static final int LOAD_WORD = 0x61;
    private static final int STORE_WORD = 0x63;
    private static final int STORE_WIDE = 0x7b;
    private static final int STORE_CONSTANT = 0x62;
    private static final int LOAD_WIDE = 0x18;
    private static final int COPY = 0xbf;
    private static final int SET = 0xb7;
    private static final int ADD = 0x07;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int JUMP_IF_DIFFERENT = 0x55;
    private static final int CALL = 0x85;
    private static final int EXIT = 0x95;

    private static final int MAP_LOOKUP = 1;
    private static final int MAP_UPDATE = 2;
    private static final int CURRENT_USER = 15;
    private static final int SOCKET_COOKIE = 46;
    private static final int SOCKET_RELEASE = 86;
    private static final int SOCKET_ASSIGN = 124;
    private static final int DROP = 0;
    private static final int PASS = 1;

    // Registers: 0 holds a call's result and 1 to 4 its arguments. These four survive a call.
    private static final int CONTEXT = 6;
    private static final int SOCKET = 7;
    private static final int ASSIGNED = 8;
    private static final int STACK = 10;

    // Offsets in struct bpf_sk_lookup, and on the stack.
    private static final int LOCAL_ADDRESS = 40;
    private static final int LOCAL_PORT = 60;
    private static final int KEY_ADDRESS = -8;
    private static final int KEY_PORT = -4;
    private static final int COOKIE = -16;
    private static final int USER = -24;

    private final ByteBuffer code = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    private final List<Integer> toPass = new ArrayList<>();
    private final List<Integer> toDrop = new ArrayList<>();

    private SteeringProgram() {}

    /** Returns the instructions for the descriptors of the two maps. */
    static byte[] assemble(int endpoints, int sockets) {
        return new SteeringProgram().write(endpoints, sockets);
    }

    /**
     * Returns the program of {@link RecentCallers}, which allows every connection:
     *
     * <pre>
     * if (address, 0) is in endpoints: users[the socket's cookie] = the current user
     * </pre>
     *
     * @param address the offset of the destination in the program's context
     */
    static byte[] recorder(int address, int endpoints, int users) {
        return new SteeringProgram().writeRecorder(address, endpoints, users);
    }

    private byte[] writeRecorder(int address, int endpoints, int users) {
        passUnlessVirtual(address, endpoints);

        emit(COPY, 1, CONTEXT, 0, 0);
        emit(CALL, 0, 0, 0, SOCKET_COOKIE);
        emit(STORE_WIDE, STACK, 0, COOKIE, 0);
        emit(CALL, 0, 0, 0, CURRENT_USER);
        emit(STORE_WIDE, STACK, 0, USER, 0);
        mapAndKey(users, COOKIE);
        emit(COPY, 3, STACK, 0, 0);
        emit(ADD, 3, 0, 0, USER);
        emit(SET, 4, 0, 0, 0);
        emit(CALL, 0, 0, 0, MAP_UPDATE);

        exit(toPass, PASS);
        return Arrays.copyOf(code.array(), code.position());
    }

    private byte[] write(int endpoints, int sockets) {
        passUnlessVirtual(LOCAL_ADDRESS, endpoints);

        copyToKey(LOCAL_PORT, KEY_PORT);
        var toDeliver = new ArrayList<Integer>();
        mapAndKey(endpoints, KEY_ADDRESS);
        emit(CALL, 0, 0, 0, MAP_LOOKUP);
        jump(JUMP_IF_DIFFERENT, 0, toDeliver);
        emit(STORE_CONSTANT, STACK, 0, KEY_PORT, ForwardingTable.OTHER_PORTS);
        lookUp(endpoints, KEY_ADDRESS, toDrop);
        land(toDeliver);
        emit(LOAD_WORD, 0, 0, 0, 0);
        jump(JUMP_IF_EQUAL, 0, toDrop);

        emit(STORE_CONSTANT, STACK, 0, KEY_PORT, 0);
        lookUp(sockets, KEY_PORT, toDrop);
        emit(COPY, SOCKET, 0, 0, 0);
        emit(COPY, 1, CONTEXT, 0, 0);
        emit(COPY, 2, SOCKET, 0, 0);
        emit(SET, 3, 0, 0, 0);
        emit(CALL, 0, 0, 0, SOCKET_ASSIGN);
        emit(COPY, ASSIGNED, 0, 0, 0);
        emit(COPY, 1, SOCKET, 0, 0);
        emit(CALL, 0, 0, 0, SOCKET_RELEASE);
        jump(JUMP_IF_DIFFERENT, ASSIGNED, toDrop);

        exit(toPass, PASS);
        exit(toDrop, DROP);
        return Arrays.copyOf(code.array(), code.position());
    }

    private void passUnlessVirtual(int address, int endpoints) {
        emit(COPY, CONTEXT, 1, 0, 0);
        copyToKey(address, KEY_ADDRESS);
        emit(STORE_CONSTANT, STACK, 0, KEY_PORT, 0);
        lookUp(endpoints, KEY_ADDRESS, toPass);
    }

    private void copyToKey(int field, int keyPart) {
        emit(LOAD_WORD, 2, CONTEXT, field, 0);
        emit(STORE_WORD, STACK, 2, keyPart, 0);
    }

    private void lookUp(int map, int key, List<Integer> ifAbsent) {
        mapAndKey(map, key);
        emit(CALL, 0, 0, 0, MAP_LOOKUP);
        jump(JUMP_IF_EQUAL, 0, ifAbsent);
    }

    /** Sets the first two arguments of a call. */
    private void mapAndKey(int map, int key) {
        emit(LOAD_WIDE, 1, 1, 0, map); // source 1: the constant is a map's descriptor
        emit(0, 0, 0, 0, 0);
        emit(COPY, 2, STACK, 0, 0);
        emit(ADD, 2, 0, 0, key);
    }

    /** Compares a register with zero. The distance is filled in by {@link #land}. */
    private void jump(int condition, int register, List<Integer> target) {
        target.add(code.position());
        emit(condition, register, 0, 0, 0);
    }

    private void land(List<Integer> jumps) {
        jumps.forEach(jump -> code.putShort(jump + 2, (short) ((code.position() - jump) / Long.BYTES - 1)));
    }

    private void exit(List<Integer> jumps, int verdict) {
        land(jumps);
        emit(SET, 0, 0, 0, verdict);
        emit(EXIT, 0, 0, 0, 0);
    }

    private void emit(int operation, int destination, int source, int offset, int constant) {
        code.put((byte) operation).put((byte) (source << 4 | destination));
        code.putShort((short) offset).putInt(constant);
    }
}
