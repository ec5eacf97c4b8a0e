package io.moorage.api.resource;

import io.moorage.api.Stable;

/**
 * The properties of an agent's host, read once at agent startup.
 *
 * @param cores the number of processors available to the agent
 * @param memBytes the memory available to the agent's processes: the smaller of the machine's memory and any limit on
 *     the agent
 * @param diskBytes the size of the file system that contains the data directory
 * @param dataDirectory the absolute path of the data directory
 */
@Stable
public record HostFacts(int cores, long memBytes, long diskBytes, String dataDirectory) {}
