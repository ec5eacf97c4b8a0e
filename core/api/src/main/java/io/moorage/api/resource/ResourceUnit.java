package io.moorage.api.resource;

import io.moorage.api.Experimental;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One indivisible unit of a resource, such as a GPU, a core or a license seat.
 *
 * @param id unique within the resource and stable across restarts; 1 to 256 characters, no commas or control characters
 * @param problem why the unit is unhealthy. An unhealthy unit is not given to new tasks
 * @since 0.2
 */
@Experimental(since = "0.2")
public record ResourceUnit(String id, Optional<String> problem) {
    private static final Pattern ID = Pattern.compile("[^,\\p{Cntrl}]{1,256}");

    public ResourceUnit {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "Invalid unit ID '%s': use 1 to 256 characters, without commas or control characters."
                            .formatted(id));
        }
    }

    public static ResourceUnit healthy(String id) {
        return new ResourceUnit(id, Optional.empty());
    }

    public static ResourceUnit unhealthy(String id, String problem) {
        return new ResourceUnit(id, Optional.of(problem));
    }
}
