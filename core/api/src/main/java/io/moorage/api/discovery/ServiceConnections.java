package io.moorage.api.discovery;

import io.moorage.api.Experimental;
import java.util.List;
import java.util.Objects;

/**
 * The connections from one agent's tasks to the name of a service, on the ports that have a {@link ConnectionQueue}.
 *
 * @param open those that lead to an instance
 * @param waiting those that wait for an instance; all whose clients have stopped sending count as one
 * @param peak the most that were open or waiting at once since the agent's previous count
 * @param opened the new ones since the agent's previous count
 * @param inUse the addresses with an open connection, withdrawn ones too
 */
@Experimental
public record ServiceConnections(
        String service, int open, int waiting, int peak, long opened, List<ServiceAddresses.Address> inUse) {
    /** The limit of each count and list. It is above what an agent allows, and keeps sums over agents from overflowing. */
    public static final int COUNT_MAX = 16_384;

    public ServiceConnections {
        Objects.requireNonNull(service);
        inUse = List.copyOf(inUse);
        if (opened < 0 || !isCount(open) || !isCount(waiting) || !isCount(peak) || !isCount(inUse.size())) {
            throw new IllegalArgumentException("A count of connections must be between 0 and %d.".formatted(COUNT_MAX));
        }
    }

    private static boolean isCount(int number) {
        return number >= 0 && number <= COUNT_MAX;
    }
}
