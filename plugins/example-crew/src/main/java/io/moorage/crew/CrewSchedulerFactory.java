package io.moorage.crew;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.kind.KindScheduler;
import org.pf4j.Extension;

/** The plugin's entry point. */
@Extension
public final class CrewSchedulerFactory implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return KindScheduler.describeServingKind("crew");
    }

    @Override
    public Scheduler create(Start start) {
        return new CrewScheduler(start, describe().framework());
    }
}
