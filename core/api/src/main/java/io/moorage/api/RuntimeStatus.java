package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The state of one runtime on an agent.
 *
 * @param name {@link #PROCESS}, {@link #DOCKER} or the name of another containerizer
 * @param available whether the runtime can start tasks
 * @param warning why it is unavailable, or else which limits it does not enforce; empty if it works fully
 * @param features what a plugin's runtime supports, in the names of {@code RuntimeFeatures}; empty for the built-in ones
 * @param fields those of a plugin's step, which is advertised under the name {@link TaskStep#advertised}
 */
@Experimental
public record RuntimeStatus(
        String name,
        boolean available,
        String warning,

        @Compatible("A master of 0.5 selects no runtime of a plugin.")
        List<String> features,

        @Compatible("A master of 0.5 knows no steps.") List<StepField> fields) {
    public static final String PROCESS = "process";
    public static final String DOCKER = "docker";

    /** Not a runtime, but listed as missing in an offer whose role needs the protection of services. */
    public static final String FIREWALL = "firewall";

    /** Not a runtime, but listed as missing for every agent without a working firewall, whatever the role and the policy. */
    public static final String PORT_FILTER = "port-filter";

    /** Not a runtime, but listed as missing for a {@code ClusterAgent} with neither a working firewall nor the address 127.0.0.1. */
    public static final String CLOSED_PORTS = "closed-ports";

    /** Not a runtime, but listed as missing in the offers of an agent that cannot install Python environments. */
    public static final String PYTHON = "python";

    /** Not a runtime, but needed by an image build, which takes Docker or Buildah. */
    public static final String BUILDS = "image-builds";

    /** Not a runtime, but listed as missing in the offers of an agent that cannot run Buildah as a role's user. */
    public static final String BUILDAH = "buildah";

    /** The names above that are missing unless the agent has a capability of the same name. */
    public static final List<String> CAPABILITIES = List.of(PYTHON, BUILDAH);

    private static final Set<String> BUILT_IN =
            Set.of(PROCESS, DOCKER, FIREWALL, PORT_FILTER, CLOSED_PORTS, PYTHON, BUILDS, BUILDAH);

    /** The length to which warnings are truncated. */
    public static final int WARNING_LENGTH_MAX = 1024;

    public RuntimeStatus {
        Objects.requireNonNull(name);
        warning = warning.substring(0, Math.min(warning.length(), WARNING_LENGTH_MAX));
        features = features == null ? List.of() : List.copyOf(features);
        fields = fields == null ? List.of() : List.copyOf(fields);
    }

    public RuntimeStatus(String name, boolean available, String warning, List<String> features) {
        this(name, available, warning, features, List.of());
    }

    public RuntimeStatus(String name, boolean available, String warning) {
        this(name, available, warning, List.of());
    }

    /** Returns whether a name is none of the constants of this class. */
    public static boolean isOfPlugin(String name) {
        return !BUILT_IN.contains(name);
    }

    /** Returns whether an agent has a runtime. It has a built-in one unless that is missing, and a plugin's only if it says so. */
    public static boolean isPresent(String name, List<String> missing, List<String> ofPlugins) {
        return isOfPlugin(name) ? ofPlugins.contains(name) : !missing.contains(name);
    }

    /** Returns a copy in another state. */
    public RuntimeStatus with(boolean isAvailable, String otherWarning) {
        return new RuntimeStatus(name, isAvailable, otherWarning, features, fields);
    }
}
