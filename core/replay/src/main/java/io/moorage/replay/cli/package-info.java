/** The command {@code moor rehearse}. */
@NullMarked
package io.moorage.replay.cli;

import org.jspecify.annotations.NullMarked;
