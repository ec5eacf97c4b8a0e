/**
 * Copies a volume while its tasks write to it. {@code TreeDiffer} compares the volume with an index of its previous pass, and gives
 * the changes to a {@code TreeWriter}: directly for a snapshot, or through the leader for a move. Unlike rsync, it never reads the
 * copy, which shortens the pause, and it resolves no paths, which a task could redirect.
 */
@NullMarked
package io.moorage.agent.daemon.volumes.copy;

import org.jspecify.annotations.NullMarked;
