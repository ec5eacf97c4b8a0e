package io.moorage.agent.runtime.forwarder;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The BPF program of {@link SocketSteering}, in the instruction set of RFC 9669:
 *
 * <pre>
 * if (address, 0) is not in endpoints: look up the socket as usual
 * if (address, port) is not in endpoints: refuse
 * deliver to sockets[0], or refuse if that fails, as it does for UDP
 * </pre>
 */
final class SteeringProgram {
    private static final int LOAD_WORD = 0x61;
    private static final int STORE_WORD = 0x63;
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
    private static final int SOCKET_RELEASE = 86;
    private static final int SOCKET_ASSIGN = 124;
    private static final int DROP = 0;
    private static final int PASS = 1;

    // Registers: 0 holds a call's result and 1 to 3 its arguments. These four survive a call.
    private static final int CONTEXT = 6;
    private static final int SOCKET = 7;
    private static final int ASSIGNED = 8;
    private static final int STACK = 10;

    // Offsets in struct bpf_sk_lookup, and of the key on the stack.
    private static final int LOCAL_ADDRESS = 40;
    private static final int LOCAL_PORT = 60;
    private static final int KEY_ADDRESS = -8;
    private static final int KEY_PORT = -4;

    private final ByteBuffer code = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    private final List<Integer> toPass = new ArrayList<>();
    private final List<Integer> toDrop = new ArrayList<>();

    private SteeringProgram() {}

    /** Returns the instructions for the descriptors of the two maps. */
    static byte[] assemble(int endpoints, int sockets) {
        return new SteeringProgram().write(endpoints, sockets);
    }

    private byte[] write(int endpoints, int sockets) {
        emit(COPY, CONTEXT, 1, 0, 0);
        copyToKey(LOCAL_ADDRESS, KEY_ADDRESS);
        emit(STORE_CONSTANT, STACK, 0, KEY_PORT, 0);
        lookUp(endpoints, KEY_ADDRESS, toPass);

        copyToKey(LOCAL_PORT, KEY_PORT);
        lookUp(endpoints, KEY_ADDRESS, toDrop);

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

    private void copyToKey(int field, int keyPart) {
        emit(LOAD_WORD, 2, CONTEXT, field, 0);
        emit(STORE_WORD, STACK, 2, keyPart, 0);
    }

    private void lookUp(int map, int key, List<Integer> ifAbsent) {
        emit(LOAD_WIDE, 1, 1, 0, map); // source 1: the constant is a map's descriptor
        emit(0, 0, 0, 0, 0);
        emit(COPY, 2, STACK, 0, 0);
        emit(ADD, 2, 0, 0, key);
        emit(CALL, 0, 0, 0, MAP_LOOKUP);
        jump(JUMP_IF_EQUAL, 0, ifAbsent);
    }

    /** Compares a register with zero. The distance is filled in by {@link #exit}. */
    private void jump(int condition, int register, List<Integer> target) {
        target.add(code.position());
        emit(condition, register, 0, 0, 0);
    }

    private void exit(List<Integer> jumps, int verdict) {
        jumps.forEach(jump -> code.putShort(jump + 2, (short) ((code.position() - jump) / Long.BYTES - 1)));
        emit(SET, 0, 0, 0, verdict);
        emit(EXIT, 0, 0, 0, 0);
    }

    private void emit(int operation, int destination, int source, int offset, int constant) {
        code.put((byte) operation).put((byte) (source << 4 | destination));
        code.putShort((short) offset).putInt(constant);
    }
}
