/** The stored pools and machines, and their reconciliation with the provider and the master. */
@NullMarked
package io.moorage.pools.fleet;

import org.jspecify.annotations.NullMarked;
