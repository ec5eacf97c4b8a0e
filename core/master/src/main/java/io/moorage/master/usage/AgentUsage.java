package io.moorage.master.usage;

/** The capacity of agents in resource-seconds, and the usage of their tasks. */
public record AgentUsage(Quantities capacity, Usage usage) {
    public static final AgentUsage NONE = new AgentUsage(Quantities.NONE, Usage.NONE);

    public AgentUsage plus(AgentUsage other) {
        return new AgentUsage(capacity.plus(other.capacity), usage.plus(other.usage));
    }
}
