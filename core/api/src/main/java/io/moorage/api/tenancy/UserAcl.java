package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import java.util.Map;
import java.util.Optional;

/**
 * The users that the master's ACLs allow one caller.
 *
 * @param root false under {@code --no-root-submissions}
 * @param others whether {@code run_tasks} allows the users that are not in {@code named}
 */
@Experimental(since = "0.2")
public record UserAcl(boolean root, Map<String, Boolean> named, boolean others) {
    public static final UserAcl ANY = new UserAcl(true, Map.of(), true);

    public UserAcl {
        named = Map.copyOf(named);
    }

    Optional<String> violation(ProcessAccess process) {
        if (!root && process.account().equals(ProcessAccess.ROOT)) {
            return Optional.of(
                    "--no-root-submissions forbids tasks that run as root or name no user. Specify another user.");
        }
        return named.getOrDefault(process.account(), others)
                ? Optional.empty()
                : Optional.of("The 'run_tasks' ACLs do not allow user '%s'. Specify another user."
                        .formatted(process.account()));
    }
}
