package io.moorage.api.containerizer;

import io.moorage.api.Internal;
import io.moorage.api.StartReport;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the agent treats the tag of a task's image. Its name travels in the variable {@link #VARIABLE}.
 * An image that came from no registry has no digest, and runs as it is.
 */
@Internal
public enum ImageResolution {
    /** Pulls the image if the registry has another one under the tag, and reports {@link StartReport#imageDigest}. */
    NEWEST,
    /** Pulls the image only if it is missing, and reports its digest. */
    PRESENT,
    /** The scheduler has added a digest to the tag. If that cannot be pulled, an image without a digest may have the tag. */
    PINNED;

    public static final String VARIABLE = "MOORAGE_RESOLVE_IMAGE";

    /** Returns the value among a task's variables, unless it is missing or unknown. */
    public static Optional<ImageResolution> of(Map<String, String> variables) {
        return Stream.of(values())
                .filter(value -> value.name().equals(variables.get(VARIABLE)))
                .findAny();
    }
}
