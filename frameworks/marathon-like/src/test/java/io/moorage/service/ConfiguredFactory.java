package io.moorage.service;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.util.Map;

/** The service framework with the configuration that a master would pass. */
record ConfiguredFactory(Map<String, String> config) implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return new ServiceSchedulerFactory().describe();
    }

    @Override
    public Scheduler create(Start start) {
        return new ServiceSchedulerFactory()
                .create(new Start(start.incarnation(), start.state(), start.now(), start.entropy(), config));
    }
}
