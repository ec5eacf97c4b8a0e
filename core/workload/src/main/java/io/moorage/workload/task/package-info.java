/** Tracking, status updates and reconciliation of launched tasks. */
@NullMarked
package io.moorage.workload.task;

import org.jspecify.annotations.NullMarked;
