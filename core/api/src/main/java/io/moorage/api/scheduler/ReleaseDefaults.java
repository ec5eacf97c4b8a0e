package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The release whose behavior a cluster keeps where two releases differ and no behavior serves both. A cluster with the
 * defaults of 0.5 or later has {@link #V0_4} here; {@link ClusterDefaults} tells them apart.
 *
 * @deprecated Only Moorage and its bundled frameworks need this type. Store complete definitions, as
 *     {@code FieldTable} describes, so that a new default changes no workload.
 */
@Deprecated
@Experimental
public enum ReleaseDefaults {
    /** Releases 0.1 and 0.2. */
    V0_2("0.2"),
    V0_3("0.3"),
    V0_4("0.4");

    /** What a new cluster has. */
    public static final ReleaseDefaults LATEST = V0_4;

    /** The key in {@link Start#config}. */
    public static final String CONFIG_KEY = "release_defaults";

    private final String release;

    ReleaseDefaults(String release) {
        this.release = release;
    }

    public static ReleaseDefaults of(Start start) {
        return parse(start.config().getOrDefault(CONFIG_KEY, "")).orElse(V0_3);
    }

    public static Optional<ReleaseDefaults> parse(String release) {
        return Stream.of(values())
                .filter(known -> known.release.equals(release))
                .findFirst();
    }

    public String release() {
        return release;
    }
}
