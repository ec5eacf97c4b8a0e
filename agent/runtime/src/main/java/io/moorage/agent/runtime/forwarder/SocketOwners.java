package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalInt;

/** Asks the kernel which user owns the other end of a local TCP connection; see sock_diag(7). */
final class SocketOwners {
    private static final int AF_INET = 2;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_DGRAM = 2;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final short BY_FAMILY = 20;
    private static final short REQUEST = 1;
    private static final int TCP = 6;
    private static final int LISTENING = 10;
    private static final int MSG_DONTWAIT = 0x40;

    // Offsets in the messages, which begin with a struct nlmsghdr.
    private static final int TYPE = 4;
    private static final int PAYLOAD = 16;
    private static final int STATE = 17;
    private static final int COOKIE = 60;
    private static final int UID = 80;
    private static final int INODE = 84;

    private final int netlink;
    private final RecentCallers recent;

    SocketOwners(RecentCallers recent) throws IOException {
        this.recent = recent;
        netlink = Syscalls.checked(Syscalls.socket(AF_NETLINK, SOCK_DGRAM, NETLINK_SOCK_DIAG), "open a netlink socket");
    }

    /**
     * Returns the UID, or no value if the client has closed its socket and its connection was not recorded.
     *
     * @throws IOException if no such socket exists on this host
     */
    synchronized OptionalInt uid(InetSocketAddress client, InetSocketAddress server) throws IOException {
        var request = request(client, server);
        Syscalls.checked(Syscalls.send(netlink, request, request.length, 0), "identify a caller");
        // The kernel has responded before send returns.
        var bytes = new byte[512];
        Syscalls.checked(Syscalls.recv(netlink, bytes, bytes.length, MSG_DONTWAIT), "identify a caller");
        var response = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        // Without such a connection, the kernel reports a socket that listens on the client's port.
        if (response.getShort(TYPE) != BY_FAMILY || response.get(STATE) == LISTENING) {
            throw new IOException("the caller has no socket on this host");
        }
        int uid = response.getInt(UID);
        return uid == 0 && response.getInt(INODE) == 0 ? recent.uid(response.getLong(COOKIE)) : OptionalInt.of(uid);
    }

    /** Returns a struct inet_diag_req_v2 for one socket. */
    private static byte[] request(InetSocketAddress client, InetSocketAddress server) {
        var request = ByteBuffer.allocate(72).order(ByteOrder.nativeOrder());
        request.putInt(request.capacity()).putShort(BY_FAMILY).putShort(REQUEST).position(PAYLOAD);
        request.put((byte) AF_INET).put((byte) TCP).putShort((short) 0).putInt(-1); // in any state
        request.order(ByteOrder.BIG_ENDIAN).putShort((short) client.getPort()).putShort((short) server.getPort());
        request.put(client.getAddress().getAddress()).put(new byte[12]);
        request.put(server.getAddress().getAddress()).put(new byte[12]);
        return request.putInt(0).putLong(-1).array(); // any interface, no cookie
    }
}
