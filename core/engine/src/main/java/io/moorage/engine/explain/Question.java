package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.util.List;
import java.util.Optional;

/**
 * What somebody wants explained.
 *
 * @param agentId only this agent, with its sentence; else all, counted
 * @param wanted what one task asks for, in plain or revocable scalars; nothing if any offer would do
 */
public record Question(Subject subject, Optional<AgentId> agentId, Resources wanted) {
    /** Whose offers are asked about. */
    public sealed interface Subject {
        /**
         * A framework in one role, or else in each of its roles.
         *
         * @param within limits "each" to these roles and their descendants; empty for no limit
         */
        record OfFramework(FrameworkId frameworkId, Optional<Role> role, List<Role> within) implements Subject {
            public OfFramework(FrameworkId frameworkId, Optional<Role> role) {
                this(frameworkId, role, List.of());
            }

            List<Role> select(List<Role> subscribed) {
                return role.map(List::of)
                        .orElseGet(() -> subscribed.stream()
                                .filter(one ->
                                        within.isEmpty() || within.stream().anyMatch(one::within))
                                .toList());
            }
        }

        /** Everybody in that role, not below it. */
        record OfRole(Role role) implements Subject {}
    }
}
