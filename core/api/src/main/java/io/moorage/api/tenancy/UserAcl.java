package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.format.Compatible;
import java.util.Map;
import java.util.Optional;

/**
 * The users that the master's ACLs allow one caller.
 *
 * @param root false under {@code --no-root-submissions}
 * @param others whether {@code run_tasks} allows the users that are not in {@code named}
 * @param taskTokensDenied whether the ACLs would allow a task's token more than the caller
 * @param submitter the name under which the tokens of the caller's tasks are revoked
 * @param confinesDefaultRole whether the caller's new workloads in a default role get {@link RoleUser#DEFAULT} and closed ports
 */
@Experimental
public record UserAcl(
        boolean root,
        Map<String, Boolean> named,
        boolean others,
        Boolean taskTokensDenied,

        @Compatible("Without it, the tokens of the caller's tasks outlive the caller's revocation, as in 0.5.")
        Optional<String> submitter,

        @Compatible("A master of 0.5 confines no workload of the default role.")
        Boolean confinesDefaultRole) {

    public static final UserAcl ANY = new UserAcl(true, Map.of(), true, false);

    public UserAcl {
        named = Map.copyOf(named);
        taskTokensDenied = Boolean.TRUE.equals(taskTokensDenied);
        submitter = submitter == null ? Optional.empty() : submitter;
        confinesDefaultRole = Boolean.TRUE.equals(confinesDefaultRole);
    }

    public UserAcl(boolean root, Map<String, Boolean> named, boolean others, Boolean taskTokensDenied) {
        this(root, named, others, taskTokensDenied, Optional.empty(), false);
    }

    /** Returns a copy with another submitter. */
    public UserAcl withSubmitter(Optional<String> other) {
        return new UserAcl(root, named, others, taskTokensDenied, other, confinesDefaultRole);
    }

    /** Returns a copy with another {@link #confinesDefaultRole}. */
    public UserAcl confiningDefaultRole(boolean confines) {
        return new UserAcl(root, named, others, taskTokensDenied, submitter, confines);
    }

    Optional<String> violation(ProcessAccess process) {
        return process.accounts()
                .flatMap(account -> violation(account).stream())
                .findFirst();
    }

    private Optional<String> violation(String account) {
        if (!root && account.equals(ProcessAccess.ROOT)) {
            return Optional.of(
                    "--no-root-submissions forbids tasks that run as root or name no user. Specify another user.");
        }
        // The default role's user takes the place of root, so it needs no grant of its own.
        boolean unnamed = RoleUser.DEFAULT.startsWith(account + ":")
                ? named.getOrDefault(ProcessAccess.ROOT, false) || others
                : others;
        return named.getOrDefault(account, unnamed)
                ? Optional.empty()
                : Optional.of("The 'run_tasks' ACLs do not allow user '%s'. Specify another user.".formatted(account));
    }
}
