package io.moorage.api;

/** The ID of an executor, chosen by its framework. */
@Experimental
public record ExecutorId(String value) implements Id {
    public ExecutorId {
        Ids.check("ExecutorId", value);
    }
}
