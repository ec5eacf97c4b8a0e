/** Keeps the members of long-running gangs alive. */
@NullMarked
package io.moorage.workload.supervisor;

import org.jspecify.annotations.NullMarked;
