/** The cost of rented machines by pool and role. */
@NullMarked
package io.moorage.pools.cost;

import org.jspecify.annotations.NullMarked;
