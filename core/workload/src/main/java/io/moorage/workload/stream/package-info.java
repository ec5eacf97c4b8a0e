/** Server-sent events for schedulers. */
@NullMarked
package io.moorage.workload.stream;

import org.jspecify.annotations.NullMarked;
