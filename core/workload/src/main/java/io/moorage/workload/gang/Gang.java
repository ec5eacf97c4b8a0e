package io.moorage.workload.gang;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.List;
import java.util.Map;

/**
 * Tasks of one role that are launched in one batch or not at all. A gang of one member places a single task.
 *
 * @param priority higher values are placed first; ties go to the gang that was submitted first
 * @param members the members in rank order
 * @param running the {@link Assignment#location} of each active task by component, which constraints count too
 */
@Experimental(since = "0.2")
public record Gang(String id, int priority, List<Member> members, Map<String, List<Map<String, String>>> running) {
    /** The size limit, which keeps a launch with every peer's address in every environment within one batch. */
    public static final int MEMBERS_MAX = 256;

    public Gang {
        members = List.copyOf(members);
        running = Map.copyOf(running);
        if (members.size() > MEMBERS_MAX
                || members.stream()
                                .map(member -> member.spec().claim().role())
                                .distinct()
                                .count()
                        != 1) {
            throw new IllegalArgumentException(
                    "Gang '%s' must have 1 to %d members, all in one role.".formatted(id, MEMBERS_MAX));
        }
    }

    public Gang(String id, List<Member> members) {
        this(id, 0, members, Map.of());
    }

    public Role role() {
        return members.getFirst().spec().claim().role();
    }
}
