package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.AdmittedWorkloads;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A {@code TurnScheduler} that passes every submission through {@link Admission} and lists what it has stored. Its workloads keep running under a newer launch policy, and {@code moor doctor} reports their violations.
 */
@Experimental
public interface StoredSpecs extends AdmittedWorkloads {
    /** Returns each specification that may be launched, with the ID of its workload. Must not block. */
    Stream<Map.Entry<String, TaskSpec>> storedSpecs();

    @Override
    default SchedulerCall declaration() {
        return Admission.declareStored(storedSpecs().map(Map.Entry::getValue));
    }

    @Override
    default Map<String, String> violationsFor(Requester caller) {
        return Admission.violations(caller, storedSpecs());
    }
}
