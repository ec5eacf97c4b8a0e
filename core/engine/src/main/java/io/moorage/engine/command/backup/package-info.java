/** Handles the confirmation of a restore. */
@NullMarked
package io.moorage.engine.command.backup;

import org.jspecify.annotations.NullMarked;
