/** All-or-nothing placement of tasks that must start together. */
@NullMarked
package io.moorage.workload.gang;

import org.jspecify.annotations.NullMarked;
