/** Answers why a framework or role receives no offers. */
@NullMarked
package io.moorage.engine.command.explain;

import org.jspecify.annotations.NullMarked;
