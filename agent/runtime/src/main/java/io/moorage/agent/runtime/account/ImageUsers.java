package io.moorage.agent.runtime.account;

import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** A runtime in which the user of a container may depend on its image. */
public interface ImageUsers {
    /**
     * Returns the user of a container that is about to be launched, or empty if the image lacks the name. Blocks, and
     * pulls the image if the answer depends on it.
     *
     * @throws IOException with the cause, as part of a sentence
     */
    Optional<UserIds> userOf(ContainerConfig container, Consumer<String> progress)
            throws IOException, InterruptedException;
}
