/** The choice of machines to rent for waiting work. */
@NullMarked
package io.moorage.pools.growth;

import org.jspecify.annotations.NullMarked;
