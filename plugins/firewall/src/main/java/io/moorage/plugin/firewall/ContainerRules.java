package io.moorage.plugin.firewall;

import static io.moorage.plugin.firewall.Ruleset.SYN;

import io.moorage.api.ContainerInfo.PortMapping;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The rules inside the network namespace of a container whose processes can have any user. The container lacks the
 * capabilities to change or avoid them. They name no address, and nothing that happens to the host's rules affects them.
 */
final class ContainerRules {
    /** Docker's relay would repeat a dropped SYN until the host's lost rules are restored, and then be admitted. */
    static final String REJECT = "reject with tcp reset";

    static final String NEIGHBORS = "icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept";

    private ContainerRules() {}

    /** Returns a script that replaces all rules, and gives every connection that leaves the container this user's tag. */
    static String outgoing(int uid, long lowestPort) {
        return """
                add table inet moorage_container
                delete table inet moorage_container
                table inet moorage_container {
                    chain output {
                        type filter hook output priority -10;
                        tcp flags & (syn | ack) != syn accept
                        oifname "lo" accept
                        %s
                        fib saddr type != local drop
                        tcp dport >= %d tcp ackseq set %d
                    }
                }
                """.formatted(NEIGHBORS, lowestPort, ServiceRules.tag(uid));
    }

    /** Returns a script that tags the connections of users that other rules do not know, such as those that root switches to. */
    static String otherUsers(int uid, long lowestPort) {
        return """
                add table inet moorage_users
                delete table inet moorage_users
                table inet moorage_users {
                    chain output {
                        type filter hook output priority -5;
                        %s tcp ackseq 0 tcp dport >= %d tcp ackseq set %d
                    }
                }
                """.formatted(SYN, lowestPort, ServiceRules.tag(uid));
    }

    /** Returns a script that replaces every tag with one that no port admits, so that only the agent's forwarder leads to services. */
    static String onlyByName(long lowestPort) {
        return """
                add table inet moorage_by_name
                delete table inet moorage_by_name
                table inet moorage_by_name {
                    chain output {
                        type filter hook output priority 0;
                        %s oifname != "lo" tcp dport >= %d tcp ackseq set %d
                    }
                }
                """.formatted(SYN, lowestPort, ServiceRules.DOWNLOAD);
    }

    /** Returns a continuation of {@link #outgoing} that admits only replies, the agent's tags and the open ports. */
    static String incoming(List<PortMapping> open) {
        var accepted = open.stream()
                .map(port -> "%s dport %d accept"
                        .formatted(port.protocol().equalsIgnoreCase("udp") ? "udp" : "tcp", port.containerPort()))
                .collect(Collectors.joining("; "));
        return """
                table inet moorage_container {
                    chain other_port {
                        type nat hook prerouting priority -110;
                        %1$s tcp ackseq %2$s redirect to : @th,80,16
                    }
                    chain input {
                        type filter hook input priority -10;
                        tcp flags & (syn | ack) != syn accept
                        iifname "lo" accept
                        tcp ackseq { %2$s, %3$d } accept
                        %4$s
                        meta l4proto tcp %5$s
                        ct direction reply accept
                        ct state related accept
                        %6$s
                        drop
                    }
                }
                """.formatted(SYN, ServiceRules.PORT_TAGS, ServiceRules.AGENT, accepted, REJECT, NEIGHBORS);
    }
}
