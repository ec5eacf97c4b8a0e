/** The figures of routes in {@code moor describe} and {@code top}. */
@NullMarked
package io.moorage.cli.traffic;

import org.jspecify.annotations.NullMarked;
