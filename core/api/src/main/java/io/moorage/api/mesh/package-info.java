/** The SPI of the encrypted network between agents. */
@NullMarked
package io.moorage.api.mesh;

import org.jspecify.annotations.NullMarked;
