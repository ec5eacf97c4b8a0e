package io.moorage.api.containerizer;

import io.moorage.api.Stable;

/**
 * The agent's facilities for a plugin's runtime.
 *
 * @param stateDirectory the absolute path of an existing directory that belongs to the plugin. It survives agent restarts, host
 *     reboots and plugin upgrades, and differs between the agents of one host
 * @param agentIp the address at which the runtime publishes the ports of tasks
 * @since 0.6
 */
@Stable(since = "0.6")
public record RuntimeContext(String stateDirectory, String agentIp) {}
