package io.moorage.service.engine.stored;

import io.moorage.api.Role;
import io.moorage.framework.state.Required;
import io.moorage.service.model.GroupPath;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored settings of a group. A group without them exists only while it has members.
 *
 * @param owner a role of the tenant that created the group, or empty if the caller was not confined
 */
public record Group(
        @Required GroupPath path,
        @Required List<String> dependencies,
        @Required boolean enforceRole,
        Optional<Role> owner,
        Instant version) {
    public Group {
        dependencies = List.copyOf(dependencies);
    }

    public Group at(Instant changed) {
        return new Group(path, dependencies, enforceRole, owner, changed);
    }
}
