/** Describes why work is waiting. */
@NullMarked
package io.moorage.cli.explain.causes;

import org.jspecify.annotations.NullMarked;
