package io.moorage.api;

/** Whether an agent can hold named volumes. */
@Experimental
public enum VolumeSupport {
    /** The agent or its master is older than 0.5. */
    NONE,
    /** Snapshots need space for a staging copy. */
    COPIES,
    /** The file system clones files, so snapshots need no further space. */
    CLONES
}
