package io.moorage.api;

/**
 * The ID of a framework, {@code <cluster>-F<n>}. The master assigns it at first subscription, and it survives
 * failovers.
 */
@Stable
public record FrameworkId(String value) implements Id {
    public FrameworkId {
        Ids.check("FrameworkId", value);
    }
}
