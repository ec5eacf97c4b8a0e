package io.moorage.registry;

import io.moorage.registry.RegistryConfig.Member;
import java.util.Collection;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/** Conversions between members and Ratis peers, and the majority rule. */
final class RaftPeers {
    private RaftPeers() {}

    static RaftPeer peer(Member member) {
        return RaftPeer.newBuilder()
                .setId(member.name())
                .setAddress(member.host() + ":" + member.port())
                .build();
    }

    static Member member(RaftPeer peer) {
        return member(peer.getId().toString(), peer.getAddress());
    }

    static Member member(String name, String address) {
        int colon = address.lastIndexOf(':');
        return new Member(
                name, address.substring(0, Math.max(colon, 0)), Integer.parseInt(address.substring(colon + 1)));
    }

    /** During a membership change, both the old and the new members need a majority. */
    static boolean isMajority(RaftConfiguration configuration, Predicate<RaftPeerId> agrees) {
        var previous = configuration.getPreviousPeers();
        return isMajority(configuration.getCurrentPeers(), agrees)
                && (previous.isEmpty() || isMajority(previous, agrees));
    }

    private static boolean isMajority(Collection<RaftPeer> peers, Predicate<RaftPeerId> agrees) {
        int count = 0;
        for (var peer : peers) {
            count += agrees.test(peer.getId()) ? 1 : 0;
        }
        return count > peers.size() / 2;
    }
}
