package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the agent does for a container beyond the options of {@code docker run}.
 *
 * @param stopSignal whether the image's STOPSIGNAL, or the option {@code stop-signal}, replaces SIGTERM
 * @param internal whether the container can connect only to the names of services. The agent needs root and nft
 * @param createDirectories the paths in the container whose directories are created if they are missing
 * @param emptyVolumes the paths in the container whose new named volumes do not get the image's files
 * @param aliases the IDs of services by their further host names
 * @param hiddenServices a group such as {@code /shop/}, or {@code /} for all. The container reaches only its own service there, and
 *     those that its aliases name. A firewall then admits it to protected services only by name
 * @since 0.6
 */
@Experimental(since = "0.6")
@Compatible("Only in a field that an older peer ignores.")
public record ImageSettings(
        boolean stopSignal,
        boolean internal,
        List<String> createDirectories,
        List<String> emptyVolumes,
        SortedMap<String, String> aliases,
        Optional<String> hiddenServices) {
    public static final ImageSettings NONE =
            new ImageSettings(false, false, List.of(), List.of(), new TreeMap<>(), Optional.empty());

    public ImageSettings {
        createDirectories = List.copyOf(createDirectories);
        emptyVolumes = List.copyOf(emptyVolumes);
        aliases = Collections.unmodifiableSortedMap(new TreeMap<>(aliases));
    }

    /** Returns these settings, with the other value for each that is not set. */
    public ImageSettings or(ImageSettings other) {
        return new ImageSettings(
                stopSignal || other.stopSignal,
                internal || other.internal,
                createDirectories.isEmpty() ? other.createDirectories : createDirectories,
                emptyVolumes.isEmpty() ? other.emptyVolumes : emptyVolumes,
                aliases.isEmpty() ? other.aliases : aliases,
                hiddenServices.or(other::hiddenServices));
    }
}
