/** Copies the live state and the recent history from the leader to the standbys. */
@NullMarked
package io.moorage.master.replication;

import org.jspecify.annotations.NullMarked;
