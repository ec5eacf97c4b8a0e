package io.moorage.api.resource;

import io.moorage.api.Stable;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One unit of a resource, such as a GPU, a core or a license seat.
 *
 * @param id unique within the resource and stable across restarts; 1 to 256 characters, no commas or control characters
 * @param problem why the unit is unhealthy. An unhealthy unit is not given to new tasks
 * @param device the device that the unit is part of, for {@link io.moorage.api.UnitPolicy#ONE_DEVICE}; in the format of an
 *     ID
 */
@Stable
public record ResourceUnit(String id, Optional<String> problem, String device) {
    private static final Pattern ID = Pattern.compile("[^,\\p{Cntrl}]{1,256}");

    public ResourceUnit {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "Invalid unit ID '%s': use 1 to 256 characters, without commas or control characters."
                            .formatted(id));
        }
        if (!ID.matcher(device).matches()) {
            throw new IllegalArgumentException(
                    "Invalid device '%s' of unit '%s': use 1 to 256 characters, without commas or control characters."
                            .formatted(device, id));
        }
    }

    /** Creates a unit that is a device of its own. */
    public ResourceUnit(String id, Optional<String> problem) {
        this(id, problem, id);
    }

    public static ResourceUnit healthy(String id) {
        return new ResourceUnit(id, Optional.empty());
    }

    public static ResourceUnit unhealthy(String id, String problem) {
        return new ResourceUnit(id, Optional.of(problem));
    }

    /** Returns a copy that is part of the given device. */
    public ResourceUnit on(String otherDevice) {
        return new ResourceUnit(id, problem, otherDevice);
    }
}
