/** Composes what {@code moor ps}, {@code describe} and {@code explain} print. */
@NullMarked
package io.moorage.master.views;

import org.jspecify.annotations.NullMarked;
