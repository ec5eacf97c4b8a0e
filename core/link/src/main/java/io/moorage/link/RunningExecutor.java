package io.moorage.link;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;

/** A custom executor that holds resources on an agent, allocated to {@code role}. */
public record RunningExecutor(FrameworkId frameworkId, Role role, ExecutorInfo info) {
    public ExecutorKey key() {
        return new ExecutorKey(frameworkId, info.executorId());
    }
}
