/** A cluster without faults in simulated time, fast enough to replay weeks of work through the production code. */
@NullMarked
package io.moorage.replay.cluster;

import org.jspecify.annotations.NullMarked;
