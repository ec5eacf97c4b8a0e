package io.moorage.api.machine;

import io.moorage.api.Stable;
import java.util.Map;

/**
 * The pool for which a {@link NodeProvider} is called.
 *
 * @param cluster the tag of this cluster, which a restore from a backup does not change
 * @param pool its ID, which may be a path such as {@code shop/gpu}
 * @param settings the pool's settings, including the values of its secrets
 */
@Stable
public record ProviderContext(String cluster, String pool, Map<String, String> settings) {
    public ProviderContext {
        settings = Map.copyOf(settings);
    }

    /** Omits the settings, which may hold credentials. */
    @Override
    public String toString() {
        return "ProviderContext[%s %s]".formatted(cluster, pool);
    }
}
