/** Flags that several servers share, and config files. */
@NullMarked
package io.moorage.server.options;

import org.jspecify.annotations.NullMarked;
