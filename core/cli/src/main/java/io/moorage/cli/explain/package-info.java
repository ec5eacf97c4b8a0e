/** The command that explains why work is waiting. */
@NullMarked
package io.moorage.cli.explain;

import org.jspecify.annotations.NullMarked;
