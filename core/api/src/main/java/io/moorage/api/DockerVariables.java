package io.moorage.api;

/**
 * How a launch tells the Docker runtime the {@code ImageSettings} of a task. Definitions have fields for them.
 */
@Internal
public final class DockerVariables {
    /**
     * Not a variable, but the shell command of a health check that stands for the image's HEALTHCHECK. Without one, and on an older
     * agent, the shell runs it and it succeeds.
     */
    public static final String IMAGE_HEALTHCHECK = ": the HEALTHCHECK of the image";

    private DockerVariables() {}
}
