package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import java.util.List;
import java.util.Optional;

/** Tells a tenant's workloads from an operator's, where their submitter is no longer known. */
@Experimental
public final class TenantWorkloads {

    private TenantWorkloads() {}

    /** Returns whether a role other than the default ones is an environment's or has launch rules, or the workload has a role's user. */
    public static boolean includes(LaunchPolicy policy, Role role, Optional<String> user) {
        return ServiceProtection.covers(role)
                && (Environment.of(role).isPresent()
                        || Requester.of(List.of(), policy).rules(role).isPresent()
                        || user.map(ImageUser::onHost).flatMap(RoleUser::id).isPresent());
    }

    /** Returns the same for a task, by its own user and its executor's. */
    public static boolean includes(LaunchPolicy policy, Role role, TaskInfo task) {
        return ProcessAccess.all(task).anyMatch(process -> includes(policy, role, Optional.of(process.user())));
    }
}
