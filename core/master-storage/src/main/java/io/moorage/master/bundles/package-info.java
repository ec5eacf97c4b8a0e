/** The bundles that clients upload for {@code workdir}, kept in an object store. */
@NullMarked
package io.moorage.master.bundles;

import org.jspecify.annotations.NullMarked;
