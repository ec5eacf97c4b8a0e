/** Checks that this version stays compatible with the last release. */
@NullMarked
package io.moorage.compatibility;

import org.jspecify.annotations.NullMarked;
