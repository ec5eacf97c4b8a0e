package io.moorage.testkit;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The offer filters of {@link SchedulerHost}. */
final class SimFilters {
    private record Filter(AgentId agentId, Role role, Resources refused, Instant until) {}

    private final List<Filter> filters = new ArrayList<>();
    private boolean enabled;

    void enable() {
        enabled = true;
    }

    void refuse(Offer offer, Resources refused, Filters given, Instant now) {
        if (enabled) {
            filters.add(new Filter(offer.agentId(), offer.role(), refused, now.plus(given.refuse())));
        }
    }

    /** As in the master, a filter lets an offer pass that has more than was refused. */
    boolean refuses(AgentId agentId, Role role, Resources free, Instant now) {
        filters.removeIf(filter -> !now.isBefore(filter.until()));
        return filters.stream()
                .anyMatch(filter -> filter.agentId().equals(agentId)
                        && filter.role().equals(role)
                        && filter.refused().contains(free));
    }

    /** @param roles empty means all */
    void clear(Set<Role> roles) {
        filters.removeIf(filter -> roles.isEmpty() || roles.contains(filter.role()));
    }
}
