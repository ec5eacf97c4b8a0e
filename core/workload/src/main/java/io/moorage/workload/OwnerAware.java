package io.moorage.workload;

import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.workload.child.ChildInstance;
import java.util.Collection;
import java.util.List;

/** A {@link TurnScheduler} that reports the addresses of its instances to their owners, and asks these before planned stops. */
@Experimental(since = "0.6")
public interface OwnerAware {
    /** Returns the instances of a workload. Those of a removed workload are listed until they have terminated. */
    List<ChildInstance> instancesOf(Turn turn, String id);

    /** Lets the planned stop of a task proceed. Ignore it if no such stop is planned. */
    void allowStop(Turn turn, String id, TaskId task);

    /** Returns the IDs of the workloads that may have changed since the last call. It is called at the end of every turn. */
    Collection<String> takeChanged();

    /** Returns the kind whose routes report on a workload that was submitted to the given kind. */
    String reportingKind(String kind, String id);
}
