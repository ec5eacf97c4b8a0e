package io.moorage.api.task;

import io.moorage.api.Internal;

/** The command with which a health check asks the Docker runtime for the image's HEALTHCHECK. */
@Internal
public final class DockerVariables {
    /**
     * The shell command of a health check that stands for the image's HEALTHCHECK. Without one, and on an older
     * agent, the shell runs it and it succeeds.
     */
    public static final String IMAGE_HEALTHCHECK = ": the HEALTHCHECK of the image";

    private DockerVariables() {}
}
