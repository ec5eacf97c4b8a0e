/** The stored clusters, and the decisions to launch and stop their tasks. */
@NullMarked
package io.moorage.engines.cluster;

import org.jspecify.annotations.NullMarked;
