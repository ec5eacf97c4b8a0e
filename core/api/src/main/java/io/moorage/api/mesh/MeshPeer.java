package io.moorage.api.mesh;

import io.moorage.api.Experimental;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member of the mesh, as the other members need to know it.
 *
 * @param address its address in the mesh
 * @param publicKey its WireGuard key, in Base64
 * @param port the UDP port on which it listens. It receives relayed packets on the next one
 * @param localIp its address in its own network
 * @param observedIp the address from which it reaches the leading master, or empty
 * @param endpoint the {@code IP:PORT} that an operator has forwarded to it, or empty
 * @param relay its number as a relay, from 1 to {@link MeshRange#RELAYS_MAX}, or 0
 */
@Experimental
public record MeshPeer(
        String address, String publicKey, int port, String localIp, String observedIp, String endpoint, int relay) {
    /** The last character holds four bits, so that a key has only one spelling. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=");

    private static final int PORT_MAX = 65_535;

    public MeshPeer {
        Stream.of(address, publicKey, localIp, observedIp, endpoint).forEach(Objects::requireNonNull);
    }

    /** Returns why the description is invalid, if it is. Its fields become arguments of commands that root runs. */
    public Optional<String> problem() {
        if (!KEY.matcher(publicKey).matches()) {
            return Optional.of("its public key is malformed");
        }
        if (port < 1 || port >= PORT_MAX || relay < 0 || relay > MeshRange.RELAYS_MAX) {
            return Optional.of("its port or relay number is out of range");
        }
        return MeshRange.isIp(address)
                        && MeshRange.isIp(localIp)
                        && (observedIp.isEmpty() || MeshRange.isIp(observedIp))
                        && (endpoint.isEmpty() || isEndpoint(endpoint))
                ? Optional.empty()
                : Optional.of("its addresses must be IPv4 addresses");
    }

    /** Returns whether the text is an IPv4 address, a colon and a port. */
    public static boolean isEndpoint(String text) {
        var parts = text.split(":", -1);
        return parts.length == 2
                && MeshRange.isIp(parts[0])
                && parts[1].matches("[1-9][0-9]{0,4}")
                && Integer.parseInt(parts[1]) <= PORT_MAX;
    }

    public MeshPeer withRelay(int number) {
        return new MeshPeer(address, publicKey, port, localIp, observedIp, endpoint, number);
    }

    /** Returns a copy with that observed address, or with none if it is not an IPv4 address. */
    public MeshPeer observedAt(String ip) {
        return new MeshPeer(address, publicKey, port, localIp, MeshRange.isIp(ip) ? ip : "", endpoint, relay);
    }
}
