/** Handles the start of a term and expired deadlines. */
@NullMarked
package io.moorage.engine.command.time;

import org.jspecify.annotations.NullMarked;
