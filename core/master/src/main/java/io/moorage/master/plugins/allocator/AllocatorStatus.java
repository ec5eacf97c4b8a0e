package io.moorage.master.plugins.allocator;

import io.moorage.api.allocation.PlanFault;
import io.moorage.master.plugins.status.PluginState;
import java.util.Map;

/**
 * An allocator plugin as the operator sees it.
 *
 * @param reason why it does not decide, or why it last did not; may be empty
 * @param plans that were carried out, in whole or in part
 * @param offers that came of them
 * @param cut offers that are less than was planned, because the cluster had moved on
 * @param dropped rows that became no offer
 * @param failures how often the bundled allocator had to decide in its place
 */
public record AllocatorStatus(
        String name,
        String version,
        PluginState state,
        String reason,
        long plans,
        long offers,
        long cut,
        Map<PlanFault, Long> dropped,
        long failures) {
    public AllocatorStatus {
        dropped = Map.copyOf(dropped);
    }
}
