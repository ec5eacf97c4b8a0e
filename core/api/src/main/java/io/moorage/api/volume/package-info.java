/** Who claims and writes named volumes, and which data a request would lose. */
@NullMarked
package io.moorage.api.volume;

import org.jspecify.annotations.NullMarked;
