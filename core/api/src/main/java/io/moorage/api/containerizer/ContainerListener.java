package io.moorage.api.containerizer;

import io.moorage.api.Stable;

/** A receiver of container events. It may be called from any thread and must not block. */
@Stable(since = "0.6")
@FunctionalInterface
public interface ContainerListener {
    void on(ContainerEvent event);
}
