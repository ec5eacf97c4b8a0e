/** The command {@code moor setup}: plans the settings and credentials of each service, and applies the plan. */
@NullMarked
package io.moorage.server.setup;

import org.jspecify.annotations.NullMarked;
