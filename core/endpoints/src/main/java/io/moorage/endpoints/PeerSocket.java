package io.moorage.endpoints;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import io.moorage.api.cluster.RelayMark;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The other end of a TCP connection within this host, as Linux reports it through sock_diag(7). The kernel finds the socket in its hash
 * table, so the cost does not depend on the number of sockets, as that of reading {@code /proc/net/tcp} does.
 *
 * @param uid the user who created the socket
 * @param relayed whether the socket has the {@link RelayMark}
 */
record PeerSocket(int uid, boolean relayed) {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int IPPROTO_TCP = 6;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short NLM_F_REQUEST = 1;
    private static final int INET_DIAG_TOS = 5;
    private static final int INET_DIAG_TCLASS = 6;
    private static final int TCP_LISTEN = 10;
    private static final int LOOPBACK_INTERFACE = 1;
    private static final int ADDRESS_BYTES = 16;
    private static final int REQUEST_BYTES = 72;
    private static final int RESPONSE_BYTES_MAX = 1024;

    // Positions in a response: struct nlmsghdr, struct inet_diag_msg, and then attributes.
    private static final int TYPE = 4;
    private static final int ERROR = 16;
    private static final int STATE = 17;
    private static final int UID = 80;
    private static final int INODE = 84;
    private static final int ATTRIBUTES = 88;
    private static final int ATTRIBUTE_HEADER_BYTES = 4;

    /** Finds the open socket that is connected from {@code peer} to {@code local}. An IPv4 address also finds its mapped form. */
    static PeerSocket find(InetSocketAddress peer, InetSocketAddress local) throws IOException {
        var request = request(peer, local);
        var response = new byte[RESPONSE_BYTES_MAX];
        int netlink = call("socket", AF_NETLINK, SOCK_DGRAM_CLOEXEC, NETLINK_SOCK_DIAG);
        try {
            // The kernel responds before send returns.
            call("send", netlink, request, new NativeLong(request.length), 0);
            int length = call("recv", netlink, response, new NativeLong(response.length), MSG_DONTWAIT);
            return parse(ByteBuffer.wrap(response, 0, length).order(ByteOrder.nativeOrder()));
        } finally {
            call("close", netlink);
        }
    }

    /** Returns the user of this process. */
    static int ownUid() {
        return NativeLibrary.getProcess().getFunction("geteuid").invokeInt(new Object[0]);
    }

    /** Returns a struct nlmsghdr and a struct inet_diag_req_v2. */
    private static byte[] request(InetSocketAddress peer, InetSocketAddress local) {
        return ByteBuffer.allocate(REQUEST_BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(REQUEST_BYTES)
                .putShort(SOCK_DIAG_BY_FAMILY)
                .putShort(NLM_F_REQUEST)
                .putLong(0) // sequence number and port ID
                .put((byte) (peer.getAddress() instanceof Inet4Address ? AF_INET : AF_INET6))
                .put((byte) IPPROTO_TCP)
                .put((byte) ((1 << (INET_DIAG_TOS - 1)) | (1 << (INET_DIAG_TCLASS - 1))))
                .put((byte) 0)
                .putInt(-1) // any state
                .order(ByteOrder.BIG_ENDIAN)
                .putShort((short) peer.getPort())
                .putShort((short) local.getPort())
                .put(Arrays.copyOf(peer.getAddress().getAddress(), ADDRESS_BYTES))
                .put(Arrays.copyOf(local.getAddress().getAddress(), ADDRESS_BYTES))
                .order(ByteOrder.nativeOrder())
                .putInt(LOOPBACK_INTERFACE)
                .putLong(-1) // no cookie
                .array();
    }

    private static PeerSocket parse(ByteBuffer response) throws IOException {
        if (response.getShort(TYPE) != SOCK_DIAG_BY_FAMILY) {
            throw new IOException(
                    "the kernel's tcp_diag reported no socket (errno %d)".formatted(-response.getInt(ERROR)));
        }
        // A closed socket has no inode and may report UID 0. Without a match, the kernel reports a listener on the
        // port.
        if (response.getInt(INODE) == 0 || response.get(STATE) == TCP_LISTEN) {
            throw new IOException("the client has closed its socket");
        }
        boolean relayed = false;
        for (int at = ATTRIBUTES;
                at + ATTRIBUTE_HEADER_BYTES < response.limit();
                at += (response.getShort(at) + 3) & ~3) {
            int type = response.getShort(at + Short.BYTES);
            relayed |= (type == INET_DIAG_TOS || type == INET_DIAG_TCLASS)
                    && response.get(at + ATTRIBUTE_HEADER_BYTES) == RelayMark.TRAFFIC_CLASS;
        }
        return new PeerSocket(response.getInt(UID), relayed);
    }

    private static int call(String function, Object... arguments) throws IOException {
        int result = NativeLibrary.getProcess().getFunction(function).invokeInt(arguments);
        if (result < 0) {
            throw new IOException("the netlink call '%s' failed (errno %d)".formatted(function, Native.getLastError()));
        }
        return result;
    }
}
