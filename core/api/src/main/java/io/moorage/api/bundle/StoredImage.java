package io.moorage.api.bundle;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.TaskInfo;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A container image in the cluster's store, which a task names as {@code stored:sha256:HEX} in place of a registry's image. It is a
 * bundle whose first part is the {@link #marker}.
 *
 * @param bundleId {@code sha256:HEX}; not the ID that Docker gives the image
 */
@Experimental
public record StoredImage(String bundleId) {
    /** The limit for an image's uncompressed layers together. */
    public static final long BYTES_MAX = 128L << 30;

    private static final String PREFIX = "stored:";
    private static final Pattern NAME = Pattern.compile("(stored:sha256:[0-9a-f]{12})[0-9a-f]{52}");
    private static final BundleManifest.Part MARKER = BundleManifest.Part.of(marker());

    public StoredImage {
        if (!BundleManifest.isId(bundleId)) {
            throw new IllegalArgumentException("'%.80s' is not the ID of a bundle.".formatted(bundleId));
        }
    }

    /** Returns the stored image that the value of an {@code image} field names, if it names one. */
    public static Optional<StoredImage> parse(String name) {
        return name.startsWith(PREFIX) && NAME.matcher(name).matches()
                ? Optional.of(new StoredImage(name.substring(PREFIX.length())))
                : Optional.empty();
    }

    /** Returns the value for an {@code image} field. */
    public String name() {
        return PREFIX + bundleId;
    }

    /** Shortens the names of stored images in a text for display. */
    public static String abbreviate(String text) {
        return text.contains(PREFIX) ? NAME.matcher(text).replaceAll("$1") : text;
    }

    /** Returns the first part of every image. It is an entry with a reserved name, so no agent extracts an image as a directory. */
    public static byte[] marker() {
        return new BundleEntry(BundleEntry.Type.FILE, ".moorage-image-1", 0).encode();
    }

    /** Returns whether a bundle is an image. */
    public static boolean isImage(BundleManifest manifest) {
        return !manifest.parts().isEmpty() && manifest.parts().getFirst().equals(MARKER);
    }

    /** Returns the stored images of a task and of its executor. */
    public static Stream<StoredImage> usedBy(TaskInfo task) {
        return Stream.concat(task.container().stream(), task.executor().flatMap(ExecutorInfo::container).stream())
                .flatMap(container -> parse(container.image()).stream());
    }
}
