package io.moorage.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.mesh.MeshPeer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The members of the mesh, as a sequence of {@link ToAgent.MeshPeers} describes them. Not thread-safe. */
public final class MeshRoster {
    private final Map<String, MeshPeer> byAddress = new TreeMap<>();
    private String digest = "";

    public void apply(ToAgent.MeshPeers message) {
        if (message.complete()) {
            byAddress.clear();
        }
        message.removed().forEach(byAddress::remove);
        message.changed().forEach(peer -> byAddress.put(peer.address(), peer));
        digest = "";
    }

    /** Returns the message that creates this list from any other. */
    public ToAgent.MeshPeers snapshot() {
        return new ToAgent.MeshPeers(true, List.copyOf(byAddress.values()), List.of());
    }

    /** Returns a text that is equal for equal lists, so that a new leader need not send them again. */
    public String digest() {
        if (digest.isEmpty()) {
            try {
                var sha256 = MessageDigest.getInstance("SHA-256");
                byAddress.values().forEach(peer -> sha256.update(line(peer).getBytes(UTF_8)));
                digest = HexFormat.of().formatHex(sha256.digest());
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("Every Java runtime has SHA-256.", e);
            }
        }
        return digest;
    }

    private static String line(MeshPeer peer) {
        return String.join(" ", peer.address(), peer.publicKey(), peer.localIp(), peer.observedIp(), peer.endpoint())
                + " " + peer.port() + " " + peer.relay() + "\n";
    }
}
