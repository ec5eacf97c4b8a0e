/** Snapshots of named volumes in the cluster's store. */
@NullMarked
package io.moorage.agent.daemon.volumes.restic;

import org.jspecify.annotations.NullMarked;
