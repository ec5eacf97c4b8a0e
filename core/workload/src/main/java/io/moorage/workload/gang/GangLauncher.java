package io.moorage.workload.gang;

import io.moorage.api.Experimental;
import io.moorage.api.TaskInfo;
import io.moorage.workload.Turn;
import java.util.List;

/** The framework's callback for a gang whose members all have a place. */
@Experimental
@FunctionalInterface
public interface GangLauncher {
    /**
     * Records and returns one task for each assignment, in rank order. The placer sets the tasks' resources and launches
     * them in this turn. The master can still drop a task, for example if its agent has just disconnected; the framework
     * must then kill the others and submit the gang again.
     */
    List<TaskInfo> launch(Turn turn, Gang gang, List<Assignment> assignments);

    /** Returns whether the framework can launch another gang in this turn. */
    default boolean hasRoom() {
        return true;
    }
}
