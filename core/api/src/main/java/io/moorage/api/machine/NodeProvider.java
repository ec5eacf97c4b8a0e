package io.moorage.api.machine;

import io.moorage.api.Stable;
import java.time.Duration;
import java.util.List;
import org.pf4j.ExtensionPoint;

/**
 * Creates, lists and deletes machines, such as those of one cloud. The leading master calls it. Calls are concurrent, may block, and are
 * interrupted after {@link #TIMEOUT}. The master repeats calls whose outcome it does not know, possibly from another host, so a provider
 * keeps no state of its own. Any other exception counts as {@link ProviderException.Kind#UNKNOWN}.
 */
@Stable
public interface NodeProvider extends ExtensionPoint {
    Duration TIMEOUT = Duration.ofMinutes(2);

    /**
     * Returns the name by which a pool selects this provider.
     *
     * <p>Use it as the zip's {@code plugin.id} too, or the master loads other providers while it searches. The zip
     * replaces a shipped provider with that ID, and is loaded when a pool first uses it.
     */
    String name();

    /**
     * Returns whether its machines may run on the master's own host. If not, the master rejects pools and new machines while it has only
     * loopback addresses, because those machines could never join.
     */
    default boolean reachesLoopback() {
        return false;
    }

    /** Returns one message for each invalid or missing setting. It must not create anything. */
    List<String> check(ProviderContext context, List<MachineType> types);

    /**
     * Starts a machine that runs {@code moor agent} with the request's arguments, and tags it with the cluster, the pool and its ID in the
     * same step. If a machine with this ID exists or existed, it returns that one and starts none.
     */
    Machine create(ProviderContext context, MachineRequest request) throws ProviderException;

    /**
     * Returns all machines that have the tags of this cluster and pool. It may omit terminated ones. It throws
     * rather than return a part.
     *
     * <p>Report an interruption notice as {@code INTERRUPTED}, and give a terminated machine a {@code reason} if it is
     * known.
     */
    List<Machine> list(ProviderContext context) throws ProviderException;

    /** Terminates the machine with this ID. It does nothing if there is none, or if the machine lacks the tags of this cluster and pool. */
    void delete(ProviderContext context, String machineId) throws ProviderException;
}
