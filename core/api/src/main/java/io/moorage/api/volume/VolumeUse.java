package io.moorage.api.volume;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A claim with the named volumes to which it applies, whether or not they exist.
 *
 * @param instances 0 for the volume of this name, or else how many of {@code NAME-0}, {@code NAME-1} and so on
 * @since 0.6
 */
@Experimental(since = "0.6")
public record VolumeUse(Role role, String name, int instances, VolumeClaim claim) {
    /** The most instances that can have volumes of their own. */
    public static final int INSTANCES_MAX = 1_000;

    public VolumeUse {
        instances = Math.clamp(instances, 0, INSTANCES_MAX);
    }

    public List<String> names() {
        return instances == 0
                ? List.of(name)
                : IntStream.range(0, instances).mapToObj(i -> name + "-" + i).toList();
    }

    /** Returns whether a volume of the role is one of {@link #names}. */
    public boolean covers(String volume) {
        if (instances == 0 || !volume.startsWith(name + "-")) {
            return instances == 0 && volume.equals(name);
        }
        var index = volume.substring(name.length() + 1);
        return index.matches("0|[1-9][0-9]{0,2}") && Integer.parseInt(index) < instances;
    }

    public VolumeUse with(VolumeClaim other) {
        return new VolumeUse(role, name, instances, other);
    }
}
