/** A local copy of the masters' service catalog. */
@NullMarked
package io.moorage.discovery.catalog;

import org.jspecify.annotations.NullMarked;
