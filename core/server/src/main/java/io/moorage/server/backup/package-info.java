/** {@code moor backup} and {@code moor restore}. */
@NullMarked
package io.moorage.server.backup;

import org.jspecify.annotations.NullMarked;
