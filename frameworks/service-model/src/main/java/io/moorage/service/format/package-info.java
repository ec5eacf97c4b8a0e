/** Reads and writes services in the format {@code moorage: 1}. */
@NullMarked
package io.moorage.service.format;

import org.jspecify.annotations.NullMarked;
