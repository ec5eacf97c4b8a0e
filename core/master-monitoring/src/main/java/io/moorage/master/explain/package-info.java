/** Combines a scheduler's report on a workload with the cluster state, to find why the workload is not running. */
@NullMarked
package io.moorage.master.explain;

import org.jspecify.annotations.NullMarked;
