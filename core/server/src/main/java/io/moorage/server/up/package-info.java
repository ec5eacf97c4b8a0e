/** {@code moor up} and {@code moor down}: a whole cluster on one host. */
@NullMarked
package io.moorage.server.up;

import org.jspecify.annotations.NullMarked;
