package io.moorage.testkit.agent;

import io.moorage.api.Stable;

/** The runtimes in which an agent extension must work. */
@Stable
public enum TaskRuntime {
    PROCESS,
    DOCKER
}
