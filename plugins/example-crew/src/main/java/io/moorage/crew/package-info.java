/** An example scheduler for clusters with a head and workers. */
@NullMarked
package io.moorage.crew;

import org.jspecify.annotations.NullMarked;
