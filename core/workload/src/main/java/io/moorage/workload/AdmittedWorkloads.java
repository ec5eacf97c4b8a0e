package io.moorage.workload;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.Requester;
import java.util.Map;

/** A {@link TurnScheduler} that applies the launch policy at submission. {@code StoredSpecs} implements both methods. */
@Experimental
public interface AdmittedWorkloads {
    /** Returns the {@link SchedulerCall.DeclareStored} call that follows each subscription. */
    SchedulerCall declaration();

    /** Returns the violations among the caller's stored workloads, by workload ID. */
    Map<String, String> violationsFor(Requester caller);
}
