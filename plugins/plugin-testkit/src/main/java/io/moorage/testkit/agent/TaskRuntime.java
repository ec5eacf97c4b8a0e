package io.moorage.testkit.agent;

/** The runtimes in which an agent extension must work. */
public enum TaskRuntime {
    PROCESS,
    DOCKER
}
