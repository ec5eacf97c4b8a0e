package io.moorage.workload.kind;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import java.util.List;

/** A scheduler that serves one workload kind. Declare the kind with {@link SchedulerDescription#withKinds}. */
@Experimental(since = "0.2")
public abstract class KindScheduler extends TurnScheduler implements WorkloadKind {
    /** Describes a framework that serves the workload kind of the same name. */
    public static SchedulerDescription describeKind(String kind) {
        return describe(kind, List.of()).withKinds(kind);
    }

    @Override
    protected Response answer(Turn turn, Request request) {
        return KindRoutes.answer(this, turn, request);
    }

    @Override
    protected Response failure() {
        return Answer.message(500, "Internal error in the scheduler. See the log for details.");
    }
}
