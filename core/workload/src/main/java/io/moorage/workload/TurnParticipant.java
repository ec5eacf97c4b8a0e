package io.moorage.workload;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerEvent;

/** A part of a {@link TurnScheduler} that has timers, requests and stored records of its own. No method may block. */
@Experimental
public interface TurnParticipant {

    /** Handles the event and returns true if it is the participant's own. The scheduler then does not receive it. */
    boolean take(Turn turn, SchedulerEvent event);

    /** Like {@link #take(Turn, SchedulerEvent)}, for the result of a {@link Turn#io} call. */
    boolean take(Turn turn, IoEvent event);

    /** Called at the end of every turn, after the scheduler has settled. */
    void settle(Turn turn);
}
