/** Removes frameworks. */
@NullMarked
package io.moorage.master.frameworks;

import org.jspecify.annotations.NullMarked;
