/** Launch queues, backoff and the demand for offers. */
@NullMarked
package io.moorage.workload.launch;

import org.jspecify.annotations.NullMarked;
