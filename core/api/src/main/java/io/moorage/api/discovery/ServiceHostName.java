package io.moorage.api.discovery;

import io.moorage.api.Experimental;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The host name by which tasks reach a service: {@code db.shop.moorage} for {@code /shop/db}. */
@Experimental
public final class ServiceHostName {
    /** The end of every such name. */
    public static final String SUFFIX = ".moorage";

    private static final int LENGTH_MAX = 253;
    private static final Pattern PATH = Pattern.compile("(/[a-z0-9][a-z0-9.-]{0,62})+");

    private ServiceHostName() {}

    /**
     * Returns the host name of a service. No two services get the same: a dot in the path becomes an underscore, and a
     * path that has an underscore, or is too long for DNS, has no name.
     */
    public static Optional<String> of(String path) {
        if (path.length() - 1 + SUFFIX.length() > LENGTH_MAX
                || !PATH.matcher(path).matches()) {
            return Optional.empty();
        }
        var labels = List.of(path.substring(1).replace('.', '_').split("/", -1));
        return Optional.of(String.join(".", labels.reversed()) + SUFFIX);
    }
}
