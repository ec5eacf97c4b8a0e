package io.moorage.workload.spec;

import io.moorage.api.Internal;

/** The size limits of a task specification. */
@Internal
public final class SpecLimits {
    public static final double CPUS_MAX = 1_000_000;
    /** For memory and disk in MiB, and for custom resources. */
    public static final double AMOUNT_MAX = 1e9;

    public static final int GPUS_MAX = 1_000_000;
    public static final int RESOURCES_MAX = 64;
    public static final int ENV_MAX = 1024;
    public static final int URIS_MAX = 64;
    public static final int CONSTRAINTS_MAX = 32;
    public static final int VOLUMES_MAX = 64;
    public static final int PARAMETERS_MAX = 128;
    public static final int NETWORKS_MAX = 16;
    public static final int NETWORK_LABELS_MAX = 256;

    private SpecLimits() {}
}
