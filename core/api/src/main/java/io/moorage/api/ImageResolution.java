package io.moorage.api;

import io.moorage.api.format.Compatible;

/**
 * How the agent treats the tag of a task's image. An image that came from no registry has no digest, and runs as it is.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
@Compatible("Only in a field that an older peer ignores.")
public enum ImageResolution {
    /** Pulls the image if the registry has another one under the tag, and reports {@link StartReport#imageDigest}. */
    NEWEST,
    /** Pulls the image only if it is missing, and reports its digest. */
    PRESENT,
    /** The scheduler has added a digest to the tag. If that cannot be pulled, an image without a digest may have the tag. */
    PINNED
}
