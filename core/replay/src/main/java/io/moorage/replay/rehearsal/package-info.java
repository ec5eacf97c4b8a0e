/** Replays a history, with or without changes, and measures the result. */
@NullMarked
package io.moorage.replay.rehearsal;

import org.jspecify.annotations.NullMarked;
