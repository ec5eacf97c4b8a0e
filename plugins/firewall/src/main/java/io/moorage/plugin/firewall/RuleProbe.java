package io.moorage.plugin.firewall;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;

/** Tests without nft whether the kernel still has a table, which drops datagrams to a loopback address of its own. */
final class RuleProbe {
    private RuleProbe() {}

    static String rule(String table) {
        return "meta l4proto udp ip daddr %s drop".formatted(address(table));
    }

    /** Returns true if a socket at that address can send to itself. */
    static boolean isLost(String table) {
        try (var socket = new DatagramSocket(new InetSocketAddress(address(table), 0))) {
            socket.send(new DatagramPacket(new byte[1], 1, socket.getLocalSocketAddress()));
            return true;
        } catch (IOException dropped) {
            return false;
        }
    }

    private static String address(String table) {
        return "127.126.%d.%d".formatted((table.hashCode() >> 8) & 0xff, table.hashCode() & 0xff);
    }
}
