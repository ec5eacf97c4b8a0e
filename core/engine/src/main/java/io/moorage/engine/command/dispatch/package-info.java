/** Selects the handler of each command, and applies the capability gate and the hold after a restore. */
@NullMarked
package io.moorage.engine.command.dispatch;

import org.jspecify.annotations.NullMarked;
