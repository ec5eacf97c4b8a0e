/** Mesos' scheduler API over HTTP: the edge of {@link io.moorage.wire.scheduler}. */
@NullMarked
package io.moorage.master.mesos;

import org.jspecify.annotations.NullMarked;
