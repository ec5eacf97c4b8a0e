/** How an operation of the HTTP API is declared. The declarations themselves are in the package {@code api}. */
@NullMarked
package io.moorage.protocol;

import org.jspecify.annotations.NullMarked;
