/** Handles the calls of schedulers, and validates their launches. */
@NullMarked
package io.moorage.engine.command.scheduler;

import org.jspecify.annotations.NullMarked;
