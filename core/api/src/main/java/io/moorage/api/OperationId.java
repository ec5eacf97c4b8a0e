package io.moorage.api;

/** The ID of a resource operation, chosen by the framework and unique within it. */
@Experimental
public record OperationId(String value) implements Id {
    public OperationId {
        Ids.check("OperationId", value);
    }
}
