package io.moorage.api.mesh;

import io.moorage.api.Experimental;
import java.util.List;

/**
 * What an agent's probes have found. Each list keeps its first {@link #LISTED_MAX} addresses.
 *
 * @param kernel whether WireGuard runs in the kernel
 * @param direct the number of peers that the agent reaches directly
 * @param relayed the number that it reaches through a relay
 * @param blocked the peers to which it has no path, and the relays to which it has no direct one
 * @param losingLargePackets the peers that receive small packets, but not those of the MTU's size
 */
@Experimental
public record MeshStatus(
        boolean kernel, int mtu, int direct, int relayed, List<String> blocked, List<String> losingLargePackets) {
    public static final int LISTED_MAX = 256;

    public MeshStatus {
        blocked = blocked.stream().limit(LISTED_MAX).toList();
        losingLargePackets = losingLargePackets.stream().limit(LISTED_MAX).toList();
    }
}
