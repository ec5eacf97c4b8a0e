package io.moorage.master.agents;

import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.engine.state.CertificateName;
import io.moorage.engine.state.Decided;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Offers mesh addresses to agents, which need one before they register. The registry records an address only after that, so
 * offers are kept in memory. Each search starts at a hash of the certificate's name, which makes it unlikely that the next leader
 * offers a pending address to another agent. Thread-safe.
 */
final class MeshAddresses {
    static final int OFFERS_MAX = 4_096;

    private final MeshRange range;

    /** By certificate name, oldest first. */
    private final LinkedHashMap<String, String> offers = new LinkedHashMap<>();

    MeshAddresses(MeshRange range) {
        this.range = range;
    }

    /**
     * Returns the address for the agent with that certificate.
     *
     * @throws IllegalArgumentException with a message for the operator if there is none
     */
    synchronized String offer(String certificate, Decided decided) {
        var name = CertificateName.parse(certificate).base();
        var taken = new HashSet<String>();
        for (var agent : decided.agents().values()) {
            var address = agent.mesh().map(MeshPeer::address).orElse(null);
            if (address == null) {
                continue;
            }
            if (!range.isMember(address)) {
                throw new IllegalArgumentException(
                        "Agent '%s' has the mesh address %s, which is not in %s. Restore the masters' --mesh-range, or mark that agent gone."
                                .formatted(agent.id().value(), address, range));
            }
            if (agent.identity().map(own -> CertificateName.parse(own).base()).equals(Optional.of(name))) {
                return address;
            }
            taken.add(address);
        }
        offers.values().removeAll(taken);
        if (!offers.containsKey(name)) {
            // Offers that were never used must not fill the range.
            while (!offers.isEmpty() && offers.size() >= Math.min(OFFERS_MAX, range.capacity() - taken.size())) {
                offers.pollFirstEntry();
            }
            taken.addAll(offers.values());
            offers.put(name, firstFree(Math.floorMod(name.hashCode(), range.capacity()), taken));
        }
        return offers.getOrDefault(name, "");
    }

    private String firstFree(int start, Set<String> taken) {
        return IntStream.range(start, start + range.capacity())
                .mapToObj(index -> range.member(index % range.capacity()))
                .filter(address -> !taken.contains(address))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "All %d addresses of %s are in use. Run 'moor mark-gone' for agents that will not return."
                                .formatted(range.capacity(), range)));
    }
}
