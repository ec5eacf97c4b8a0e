/** Flink's high availability, with a lease and records that the masters keep. */
@NullMarked
package io.moorage.flink.recovery;

import org.jspecify.annotations.NullMarked;
