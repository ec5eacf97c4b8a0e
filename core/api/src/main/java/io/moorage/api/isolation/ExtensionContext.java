package io.moorage.api.isolation;

import io.moorage.api.Stable;

/**
 * The agent's facilities for one extension.
 *
 * @param stateDirectory the absolute path of an existing directory that belongs to the extension's plugin. It survives
 *     agent restarts, host reboots and plugin upgrades
 * @param dataDirectory the absolute path of the agent's data directory, for an isolator that hides it from tasks
 * @param agentIp the address at which the agent publishes the ports of tasks
 */
@Stable
public record ExtensionContext(String stateDirectory, String dataDirectory, String agentIp) {
    /** Creates a context of an agent on loopback. */
    public ExtensionContext(String stateDirectory, String dataDirectory) {
        this(stateDirectory, dataDirectory, "127.0.0.1");
    }

    /** Creates a context for tests, with one directory for both purposes. */
    public ExtensionContext(String stateDirectory) {
        this(stateDirectory, stateDirectory);
    }
}
