/** Reports waiting work to the master, which holds resources and makes room for it. */
@NullMarked
package io.moorage.workload.demand;

import org.jspecify.annotations.NullMarked;
