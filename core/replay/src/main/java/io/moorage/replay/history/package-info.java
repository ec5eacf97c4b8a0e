/** The past work and capacity of a cluster, and its file format. */
@NullMarked
package io.moorage.replay.history;

import org.jspecify.annotations.NullMarked;
