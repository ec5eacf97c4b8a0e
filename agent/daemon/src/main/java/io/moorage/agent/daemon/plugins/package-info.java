/** Loads, upgrades and removes an agent's plugin zips. */
@NullMarked
package io.moorage.agent.daemon.plugins;

import org.jspecify.annotations.NullMarked;
