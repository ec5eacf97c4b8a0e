package io.moorage.agent.engine.volumes;

import java.util.List;

/**
 * Slow work on copies.
 *
 * @param id that of the move or the snapshot request; otherwise empty
 * @param directories the copies; several only for a snapshot
 */
public record VolumeJob(Kind kind, String id, List<String> directories) {
    /** What to do. */
    public enum Kind {
        /** Fill the copy durably from the source in its record: empty, a snapshot, or a persistent volume. */
        BUILD,
        SEND_AHEAD,
        /** Send the remaining changes. No task uses the copy. */
        SEND_LAST,
        /** Receive all passes of a move, and sync them. */
        RECEIVE,
        SNAPSHOT,
        /** Delete the data, and then the record. */
        DELETE
    }

    public VolumeJob {
        directories = List.copyOf(directories);
    }

    static VolumeJob of(Kind kind, String id, LocalCopy copy) {
        return new VolumeJob(kind, id, List.of(copy.directory()));
    }
}
