/** The definition of a pool and its validation. */
@NullMarked
package io.moorage.pools.model;

import org.jspecify.annotations.NullMarked;
