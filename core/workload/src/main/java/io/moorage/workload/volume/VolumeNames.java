package io.moorage.workload.volume;

import io.moorage.api.Internal;
import io.moorage.workload.Entropy;
import java.util.Optional;
import java.util.regex.Pattern;

/** The IDs and reservation labels by which an agent's volume can be traced to its instance without stored state. */
@Internal
public final class VolumeNames {
    /** The label with the name of the framework that made a reservation. */
    public static final String FRAMEWORK_LABEL = "moorage.framework";

    /** The label with the key of the instance for which a reservation was made. */
    public static final String KEY_LABEL = "moorage.key";

    /** The label with the time of a reservation, in milliseconds since the epoch. */
    public static final String TIME_LABEL = "moorage.reserved";

    private static final int STEM_LENGTH_MAX = 80;
    private static final int SUFFIX_LENGTH = 17;
    private static final Pattern PERSISTENCE_ID = Pattern.compile("([\\w-]{1,80}-[0-9a-f]{16})\\.[0-9]{1,4}");

    private VolumeNames() {}

    /** Returns the {@link VolumeBinding#id} in a persistence ID, or empty if this library did not create the volume. */
    public static Optional<String> bindingId(String persistenceId) {
        var parts = PERSISTENCE_ID.matcher(persistenceId);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /** Returns the part of a binding's ID that was derived from its key. */
    public static String stemOfId(String bindingId) {
        return bindingId.substring(0, bindingId.length() - SUFFIX_LENGTH);
    }

    /** Returns a key as it appears in IDs. */
    public static String stem(String key) {
        var stem = key.replaceAll("[^\\w-]", "_");
        return stem.substring(0, Math.min(stem.length(), STEM_LENGTH_MAX));
    }

    static String newId(String key, Entropy entropy) {
        return stem(key) + "-" + entropy.hex() + entropy.hex();
    }

    /** Returns whether a known key or, for a volume without labels, a complete stem stands for this key. */
    static boolean matches(String keyOrStem, String key) {
        return keyOrStem.equals(key) || (keyOrStem.length() < STEM_LENGTH_MAX && keyOrStem.equals(stem(key)));
    }
}
