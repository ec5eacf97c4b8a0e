package io.moorage.engine.state;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.link.RunningExecutor;

/** The resources that one active task or one executor holds. */
public record ResourceUse(FrameworkId frameworkId, Role role, Resources resources) {
    public static ResourceUse of(LiveTask task) {
        return new ResourceUse(
                task.key().frameworkId(), task.role(), task.info().resources());
    }

    public static ResourceUse of(RunningExecutor executor) {
        return new ResourceUse(
                executor.frameworkId(), executor.role(), executor.info().resources());
    }
}
