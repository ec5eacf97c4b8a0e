package io.moorage.api;

/**
 * The status of a task's container, as reported by the agent.
 *
 * @param ip the container's address, or the agent's address if the container has none
 * @param pid the ID of the container's first process, or 0 if there is none or the runtime does not report it
 */
public record ContainerStatus(ContainerId containerId, String ip, long pid) {}
