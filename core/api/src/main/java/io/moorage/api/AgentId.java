package io.moorage.api;

/**
 * The permanent ID of an agent, {@code <cluster>-A<n>}. The master assigns it at first registration.
 *
 * @since 0.1
 */
@Stable(since = "0.5")
public record AgentId(String value) implements Id {
    public AgentId {
        Ids.check("AgentId", value);
    }
}
