package io.moorage.api;

/** The ID of a cluster: a UUID generated with its registry. Restoring a backup generates a new ID. */
@Experimental
public record ClusterId(String value) implements Id {
    public ClusterId {
        Ids.check("ClusterId", value);
    }
}
