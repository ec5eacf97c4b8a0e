/**
 * The message-based scheduler SPI. A scheduler receives events and returns calls, stores its state as key-value pairs,
 * and uses messages for timers and HTTP requests. No live object, view or future crosses the interface, so the same
 * plugin zip runs inside the master or in a separate process.
 */
@NullMarked
package io.moorage.api.scheduler;

import org.jspecify.annotations.NullMarked;
