/** Handles maintenance schedules and inverse offers. */
@NullMarked
package io.moorage.engine.command.maintenance;

import org.jspecify.annotations.NullMarked;
