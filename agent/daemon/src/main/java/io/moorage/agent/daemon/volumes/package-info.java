/** The agent's named volumes: copies on disk, mounts, snapshots, moves and leases. */
@NullMarked
package io.moorage.agent.daemon.volumes;

import org.jspecify.annotations.NullMarked;
