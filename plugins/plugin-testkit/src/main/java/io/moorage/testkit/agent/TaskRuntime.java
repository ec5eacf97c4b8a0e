package io.moorage.testkit.agent;

import io.moorage.api.Stable;

/**
 * The runtimes in which an agent extension must work.
 *
 * @since 0.2
 */
@Stable(since = "0.5")
public enum TaskRuntime {
    PROCESS,
    DOCKER
}
