package io.moorage.api;

/**
 * The component that generated a status. Names match Mesos without the {@code SOURCE_} prefix.
 *
 * @since 0.1
 */
@Stable(since = "0.5")
public enum StatusSource {
    MASTER,
    AGENT,
    EXECUTOR
}
