/** The command {@code moor team}. */
@NullMarked
package io.moorage.server.teams;

import org.jspecify.annotations.NullMarked;
