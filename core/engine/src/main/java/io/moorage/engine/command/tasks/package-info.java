/** Handles status updates, kills and reconciliation. */
@NullMarked
package io.moorage.engine.command.tasks;

import org.jspecify.annotations.NullMarked;
