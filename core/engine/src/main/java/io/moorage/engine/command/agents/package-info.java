/** Handles the registration, draining and removal of agents. */
@NullMarked
package io.moorage.engine.command.agents;

import org.jspecify.annotations.NullMarked;
