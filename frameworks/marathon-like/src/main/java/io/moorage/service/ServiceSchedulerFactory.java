package io.moorage.service;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.service.http.Api;
import io.moorage.workload.TurnScheduler;
import java.util.Set;
import org.pf4j.Extension;

/** The extension by which the host finds this framework. */
@Extension
public final class ServiceSchedulerFactory implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe("marathon", Api.PATH_PREFIXES, Set.of(FrameworkCapability.GPU_RESOURCES))
                .withKinds("service")
                .withTenancy();
    }

    @Override
    public Scheduler create(Start start) {
        return new ServiceScheduler(start, describe().framework());
    }
}
