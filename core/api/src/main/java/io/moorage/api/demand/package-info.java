/** What frameworks tell the master about waiting and elastic work, so that it can share the cluster between them. */
@NullMarked
package io.moorage.api.demand;

import org.jspecify.annotations.NullMarked;
