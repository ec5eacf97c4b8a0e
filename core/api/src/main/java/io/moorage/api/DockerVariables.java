package io.moorage.api;

/**
 * How a launch tells the Docker runtime the {@code ImageSettings} of a task. Definitions have fields for them.
 */
@Internal
public final class DockerVariables {
    /**
     * Paths in the container, separated by colons, whose directories are created if they are missing. Each is the mount point
     * of a host path, or is in a volume that is still empty.
     */
    public static final String CREATE_DIRECTORIES = "MOORAGE_CREATE_DIRECTORIES";

    /** Paths in the container, separated by colons, whose new named volumes do not get the image's files. */
    public static final String EMPTY_VOLUMES = "MOORAGE_EMPTY_VOLUMES";

    /** With the value {@code true}, the parameter {@code stop-signal} or the image's STOPSIGNAL replaces SIGTERM. */
    public static final String USE_STOP_SIGNAL = "MOORAGE_USE_STOP_SIGNAL";

    /**
     * With the value {@code true}, a container on the bridge can connect only to the names of services. It still accepts
     * connections. The agent needs root and nft.
     */
    public static final String INTERNAL_NETWORK = "MOORAGE_INTERNAL_NETWORK";

    /**
     * Not a variable, but the shell command of a health check that stands for the image's HEALTHCHECK. Without one, and on an older
     * agent, the shell runs it and it succeeds.
     */
    public static final String IMAGE_HEALTHCHECK = ": the HEALTHCHECK of the image";

    private DockerVariables() {}
}
