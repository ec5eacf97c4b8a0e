/** {@code moor token}, and owner tokens made from a master's secret. */
@NullMarked
package io.moorage.server.tokens;

import org.jspecify.annotations.NullMarked;
