package io.moorage.api.containerizer;

import io.moorage.api.Experimental;

/** A receiver of container events. It may be called from any thread and must not block. */
@Experimental
@FunctionalInterface
public interface ContainerListener {
    void on(ContainerEvent event);
}
