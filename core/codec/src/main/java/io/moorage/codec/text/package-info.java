/** Reads the files that users write. Syntax errors never quote values, which may be secrets. */
@NullMarked
package io.moorage.codec.text;

import org.jspecify.annotations.NullMarked;
