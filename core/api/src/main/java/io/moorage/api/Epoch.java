package io.moorage.api;

import java.util.Objects;

/**
 * A leadership term of a cluster. Every command to an agent carries the epoch, and receivers reject commands from an
 * older one.
 *
 * @param clusterId the UUID generated with the registry; terms are comparable only within a cluster
 * @param term the Raft term, which increases and is never reused
 */
@Experimental
public record Epoch(ClusterId clusterId, long term) {
    public Epoch {
        Objects.requireNonNull(clusterId);
        if (term < 0) {
            throw new IllegalArgumentException("The term must not be negative; got %d.".formatted(term));
        }
    }
}
