/** Declares the operations of the native API. Each subpackage holds the operations and records of one feature. */
@NullMarked
package io.moorage.protocol;

import org.jspecify.annotations.NullMarked;
