package io.moorage.api.mesh;

import io.moorage.api.Experimental;
import io.moorage.api.isolation.Isolator;
import java.util.List;

/** An extension that connects an agent's host to the other members of the cluster's mesh. */
@Experimental
public interface MeshNetwork extends Isolator {
    /**
     * Gives the host its mesh address, and from then on follows the peers. Called once after {@link #open}, and only if the
     * agent is in a mesh. May block. An exception fails the plugin.
     */
    void join(Membership membership);

    /** The agent's side of the mesh. Thread-safe. */
    @Experimental
    interface Membership {
        MeshRange range();

        /** Returns the agent's address in the mesh. */
        String address();

        /** Returns the host's address in its own network. */
        String localIp();

        /** Returns the IPv4 addresses at which this host reaches the masters. */
        List<String> masterIps();

        /** Returns the members that the masters last listed, including this agent. Empty until they have listed any. */
        List<MeshPeer> peers();

        /** Returns whether the agent has left the cluster permanently. */
        boolean gone();

        /**
         * Passes this host's description and state to the masters. Call it every few seconds. May block briefly.
         *
         * @param self a relay number above 0 offers this host as a relay
         */
        void report(MeshPeer self, MeshStatus status);
    }
}
