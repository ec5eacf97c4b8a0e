/** {@code moor master}: builds a master from its flags. */
@NullMarked
package io.moorage.server.master;

import org.jspecify.annotations.NullMarked;
