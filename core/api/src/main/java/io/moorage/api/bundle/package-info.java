/** Bundles: directories that clients upload and agents extract into sandboxes. */
@NullMarked
package io.moorage.api.bundle;

import org.jspecify.annotations.NullMarked;
