package io.moorage.service.events;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import java.util.List;

/**
 * One event of {@code /v2/events}.
 *
 * @param roles the roles that a tenant needs, all of them, to see the event; empty if no tenant may see it
 * @param lightData the JSON for clients that request {@code plan-format=light}
 */
record MarathonEvent(long number, String type, List<Role> roles, String data, String lightData) {
    boolean visibleTo(Requester caller) {
        return !caller.confined() || (!roles.isEmpty() && roles.stream().allMatch(caller::owns));
    }
}
