package io.moorage.wire.scheduler;

import static io.moorage.wire.Message.newMessage;

import io.moorage.wire.Message;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * What frameworks and operators are told of the master.
 *
 * @param address IPv4
 */
public record MasterFacts(String id, String hostname, InetAddress address, int port) {
    /** Clients read three numbers and look for what Mesos of that version can do; ours stands under {@code /moorage/v1/version}. */
    public static final String MESOS_VERSION = "1.12.0";

    public static final List<String> CAPABILITIES = List.of("AGENT_UPDATE", "AGENT_DRAINING", "QUOTA_V2");

    /** As libprocess names a process; tools take it apart. */
    public String pid() {
        return "master@%s:%d".formatted(address.getHostAddress(), port);
    }

    /** Mesos' {@code MasterInfo}. */
    public Message message() {
        return newMessage("MasterInfo")
                .set("id", id)
                .set("ip", packed())
                .set("port", (long) port)
                .set("pid", pid())
                .set("hostname", hostname)
                .set("version", MESOS_VERSION)
                .set(
                        "address",
                        newMessage("Address")
                                .set("hostname", hostname)
                                .set("ip", address.getHostAddress())
                                .set("port", (long) port)
                                .build())
                .set("capabilities", capabilities())
                .build();
    }

    /** As Mesos has it: the four bytes of the network's order, read as a number of the host's. */
    private long packed() {
        var bytes = address.getAddress();
        return bytes.length == Integer.BYTES
                ? Integer.toUnsignedLong(
                        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt())
                : 0;
    }

    private static List<Message> capabilities() {
        return CAPABILITIES.stream()
                .map(type ->
                        newMessage("MasterInfo.Capability").set("type", type).build())
                .toList();
    }
}
