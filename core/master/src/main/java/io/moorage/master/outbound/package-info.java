/** HTTP requests that the master sends for plugins, and the destinations that the operator allows. */
@NullMarked
package io.moorage.master.outbound;

import org.jspecify.annotations.NullMarked;
