/** Handles access tokens. */
@NullMarked
package io.moorage.engine.command.tokens;

import org.jspecify.annotations.NullMarked;
