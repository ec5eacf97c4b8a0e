package io.moorage.api;

/**
 * A request that a framework vacate an agent before maintenance, as in Mesos' {@code InverseOffer}. It covers all of
 * the framework's resources on the agent. At most one is outstanding per framework and agent, until it is accepted,
 * declined or rescinded.
 */
public record InverseOffer(OfferId id, FrameworkId frameworkId, AgentId agentId, Unavailability unavailability) {}
