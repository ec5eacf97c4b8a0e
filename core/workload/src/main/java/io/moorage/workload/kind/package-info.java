/** Workload kinds: the API through which the CLI and the web UI manage the workloads of any scheduler. */
@NullMarked
package io.moorage.workload.kind;

import org.jspecify.annotations.NullMarked;
