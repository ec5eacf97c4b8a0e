/** Handles stored secrets. */
@NullMarked
package io.moorage.engine.command.secrets;

import org.jspecify.annotations.NullMarked;
