/**
 * The snapshots of named volumes in the cluster's store, which has these keys.
 *
 * <pre>
 * volumes/index/ID                              empty; a store cannot list directories
 * volumes/ID/records/GENERATION.MILLIS.CLUSTER  the registry's record and restic's password, encrypted
 * volumes/ID/config, keys/, data/, ...          the restic repository, without subdirectories in data/
 * volumes/ID/damaged/                           objects that a repair took out of the repository
 * </pre>
 */
@NullMarked
package io.moorage.master.snapshots;

import org.jspecify.annotations.NullMarked;
