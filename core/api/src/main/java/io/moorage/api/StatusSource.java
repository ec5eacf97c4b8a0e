package io.moorage.api;

/** The component that generated a status. Names match Mesos without the {@code SOURCE_} prefix. */
@Stable
public enum StatusSource {
    MASTER,
    AGENT,
    EXECUTOR
}
