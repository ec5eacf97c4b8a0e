package io.moorage.pools;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.workload.TurnScheduler;
import java.util.List;
import org.pf4j.Extension;

/** The extension through which the master creates the scheduler. */
@Extension
public final class PoolsSchedulerFactory implements SchedulerFactory {
    static final String PATH = "/moorage/v1/pools";

    // A pool's provider can run programs on the master's host.
    static final SchedulerDescription DESCRIPTION = TurnScheduler.describe("pools", List.of(PATH))
            .withKinds("pool")
            .withLabel(Tenancy.PRIVILEGED_LABEL, "true");

    @Override
    public SchedulerDescription describe() {
        return DESCRIPTION;
    }

    @Override
    public Scheduler create(Start start) {
        return new PoolsScheduler(start);
    }
}
