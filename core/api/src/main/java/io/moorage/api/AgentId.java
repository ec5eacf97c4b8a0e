package io.moorage.api;

/** The permanent ID of an agent, {@code <cluster>-A<n>}. The master assigns it at first registration. */
@Stable
public record AgentId(String value) implements Id {
    public AgentId {
        Ids.check("AgentId", value);
    }
}
