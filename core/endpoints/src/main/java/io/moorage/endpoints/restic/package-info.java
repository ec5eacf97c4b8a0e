/** Runs restic, for the agent's snapshots and the master's maintenance. */
@NullMarked
package io.moorage.endpoints.restic;

import org.jspecify.annotations.NullMarked;
