package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps the count of an autoscaled app when a definition without {@code instances} replaces it.
 *
 * @param stored finds the current definition of an app
 */
public record OmittedCount(Function<AppId, Optional<AppDefinition>> stored) {
    /** For definitions that replace nothing. */
    public static final OmittedCount NONE = new OmittedCount(id -> Optional.empty());

    /** Returns the definition that was read from {@code given}, with the current count if that is to stay. */
    public AppDefinition fill(AppDefinition read, JsonNode given) {
        if (given.hasNonNull("instances") || read.autoscale().isEmpty()) {
            return read;
        }
        var policy = read.autoscale().get();
        return stored.apply(read.id())
                .map(AppDefinition::instances)
                .map(count -> count == 0 ? 0 : Math.clamp(count, policy.minInstances(), policy.maxInstances()))
                .map(read::withInstances)
                .orElse(read);
    }
}
