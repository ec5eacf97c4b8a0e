/** Serves the version, readiness and API description of this master. */
@NullMarked
package io.moorage.master.status;

import org.jspecify.annotations.NullMarked;
