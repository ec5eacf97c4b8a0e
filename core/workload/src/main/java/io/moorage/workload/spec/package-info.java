/** The task specification that frameworks share: its JSON, its placement and the tasks built from it. */
@NullMarked
package io.moorage.workload.spec;

import org.jspecify.annotations.NullMarked;
