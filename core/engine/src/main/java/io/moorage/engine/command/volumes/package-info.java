/** Handles reservations and persistent volumes. */
@NullMarked
package io.moorage.engine.command.volumes;

import org.jspecify.annotations.NullMarked;
