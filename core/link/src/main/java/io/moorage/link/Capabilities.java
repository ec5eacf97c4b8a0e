package io.moorage.link;

import io.moorage.api.PythonEnvironment;
import io.moorage.api.RuntimeStatus;
import io.moorage.link.volume.VolumeCopy;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The capabilities of this version that a peer can lack, because it runs the previous release or its host lacks a tool. */
public final class Capabilities {
    /** An agent keeps a copy of a store that is on the leader's own disk. */
    public static final String STORE_COPY = "store-copy";

    /** A master takes check-ins and names witnesses, and an agent acts as one. */
    public static final String WITNESSES = "witnesses";

    /** An agent keeps the names and connections of an environment's tasks apart from their team's. */
    public static final String ENVIRONMENTS = "environments";

    /** A master stores resources that belong to no agent, and an agent runs tasks that hold some. */
    public static final String CLUSTER_RESOURCES = "cluster-resources";

    /** A master sends a {@link ServiceSample} of a large service, and an agent follows the services that it uses. */
    public static final String SERVICE_SAMPLES = "service-samples";

    public static final SortedSet<String> MASTER = sorted(
            Set.of(CLUSTER_RESOURCES, PythonEnvironment.CAPABILITY, SERVICE_SAMPLES, VolumeCopy.CAPABILITY, WITNESSES));

    /** The capabilities of agents. {@link RuntimeStatus#CAPABILITIES} lists those that depend on the host. */
    public static final SortedSet<String> AGENT = sorted(Set.of(
            CLUSTER_RESOURCES,
            ENVIRONMENTS,
            PythonEnvironment.CAPABILITY,
            RuntimeStatus.BUILDAH,
            SERVICE_SAMPLES,
            STORE_COPY,
            VolumeCopy.CAPABILITY,
            WITNESSES));

    static final int COUNT_MAX = 256;
    static final int NAME_LENGTH_MAX = 128;

    private Capabilities() {}

    /** An immutable sorted copy; empty for null, which the codec passes when a peer omits the field. */
    public static SortedSet<String> sorted(@Nullable Collection<String> names) {
        return names == null ? Collections.emptySortedSet() : Collections.unmodifiableSortedSet(new TreeSet<>(names));
    }

    /** The required capabilities that are not advertised, sorted. */
    public static List<String> missing(Set<String> required, Set<String> advertised) {
        return required.isEmpty()
                ? List.of()
                : required.stream()
                        .filter(name -> !advertised.contains(name))
                        .sorted()
                        .toList();
    }
}
