/** Instances that are bound to persistent volumes on one agent. */
@NullMarked
package io.moorage.workload.volume;

import org.jspecify.annotations.NullMarked;
