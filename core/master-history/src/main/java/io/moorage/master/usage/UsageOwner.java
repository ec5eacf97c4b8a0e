package io.moorage.master.usage;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.Sight;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The role that usage is charged to, with the facts that authorize a reader after the framework is gone.
 *
 * @param user the framework's user, which ACLs refer to
 * @param scope the roles that a reader's token must cover; empty if only unrestricted readers qualify
 */
public record UsageOwner(String role, String user, List<Role> scope) {
    /** The owner of what exceeds the limit on owners. No role has this name. */
    static final UsageOwner OTHERS = new UsageOwner("(other roles)", "", List.of());

    public UsageOwner {
        scope = List.copyOf(scope);
    }

    static UsageOwner of(DecidedFramework framework, Role role) {
        var roles = framework.servesTenants() ? List.of(role) : framework.info().roles();
        var scope = roles.contains(role)
                ? roles
                : Stream.concat(roles.stream(), Stream.of(role)).toList();
        return new UsageOwner(role.value(), framework.info().user(), scope);
    }

    /** Returns whether the viewer could see the tasks if they were still running. */
    public boolean visibleTo(Sight sight) {
        if (sight.equals(Sight.ALL) || scope.isEmpty()) {
            return sight.equals(Sight.ALL);
        }
        var framework = new FrameworkInfo("", user, scope, Duration.ZERO, Set.of(), "", "");
        return sight.framework(framework) && sight.tasks(framework);
    }
}
