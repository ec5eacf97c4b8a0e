package io.moorage.api;

/** Whether an agent can hold named volumes. */
@Experimental
public enum VolumeSupport {
    /** The offer does not state that the agent can hold them. */
    NONE,
    /** Snapshots need space for a staging copy. */
    COPIES,
    /** The file system clones files, so snapshots need no further space. */
    CLONES
}
