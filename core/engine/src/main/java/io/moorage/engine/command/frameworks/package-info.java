/** Handles the subscription and removal of frameworks. */
@NullMarked
package io.moorage.engine.command.frameworks;

import org.jspecify.annotations.NullMarked;
