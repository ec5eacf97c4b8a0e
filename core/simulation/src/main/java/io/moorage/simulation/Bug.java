package io.moorage.simulation;

/** A mistake that somebody could make in an edge; each named sequence is shown to turn red with one of them. */
public enum Bug {
    /** The master takes a command for committed as soon as it has handed it over. */
    ANSWERS_BEFORE_COMMIT,
    /** The registry answers without having synced. */
    SKIPS_SYNC,
    /** A batch of an older incarnation is taken for one of the newest. */
    TAKES_LATE_BATCH,
    /** Schedulers are not told what became of agents after a takeover. */
    TELLS_NO_FATE,
    /** The agent does not look at the epoch of a frame. */
    HEARS_STALE_EPOCH,
    /** The master takes links while its registry replays, and says nothing on them. */
    LISTENS_DURING_REPLAY,
    /** The master does not look whether an agent's link closed while its admission was being committed. */
    BINDS_CLOSED_LINKS,
    /** The agent's containerizer does not look for a process that was spawned just before it died. */
    SKIPS_TOKEN_SEARCH,
    /** The agent does not write down when its tasks began. */
    FORGETS_BEGINNINGS,
    /** The agent handles a kill before the container events that it holds. */
    KILL_OVERTAKES_EXIT,
    /** Whoever uses the grid does not hear that a member, and what only it had, is lost. */
    TELLS_NO_LOSS,
    /** The registry forgets a removed plugin while its zip still lies in the folder. */
    FORGETS_BEFORE_IT_DELETES,
    /** The registry does not keep what operations made. */
    FORGETS_CONVERSIONS,
    /** The registry does not keep which agents drain. */
    FORGETS_DRAINS,
    /** The master does not tell agents that they are to drain. */
    TELLS_NO_DRAIN,
    /** The registry does not keep which machines are down. */
    FORGETS_DOWN_MACHINES,
    /** The registry does not keep which agents were taken down. */
    FORGETS_AGENTS_TAKEN_DOWN,
    /** A call over a stream is taken for one of the newest stream. */
    HEARS_OLD_STREAMS,
    /** The master does not say of a stream that it is closed. */
    KEEPS_CLOSED_STREAMS,
    /** Schedulers are not told which inverse offers are void. */
    RESCINDS_NO_INVERSE_OFFER,
    /** Each inverse offer comes twice. */
    ASKS_TO_LEAVE_TWICE,
    /** Nobody is asked to leave a second time, whatever was answered. */
    ASKS_TO_LEAVE_ONCE,
    /** What became of an operation is told once, whether it was acknowledged or not. */
    TELLS_OPERATIONS_ONCE,
    /** A master writes to the grid under the newest term instead of its own. */
    WRITES_UNDER_NEWEST_TERM,
    /** A leader releases turns without checking its lease. */
    IGNORES_LEASE,
    /** A standby forwards the writes that waited through its pause. */
    FORWARDS_LATE_WRITES,
    /** A new leader answers reads although it does not know the tasks of some agents. */
    SERVES_INCOMPLETE_STATE,
    /** A page of the grid is read as it is now, not as it was in the cut that the manifest names. */
    TEARS_PAGES,
    /** The master ignores reports of demand. */
    DROPS_DEMAND,
    /** The provider tags a machine in a second step, which it skips when the response is lost. */
    TAGS_MACHINES_LATE
}
