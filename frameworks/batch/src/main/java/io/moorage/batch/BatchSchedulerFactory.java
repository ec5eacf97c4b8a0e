package io.moorage.batch;

import io.moorage.api.Devices;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.batch.http.Api;
import io.moorage.workload.TurnScheduler;
import java.util.List;
import java.util.Set;
import org.pf4j.Extension;

/** The extension by which the host finds this framework. */
@Extension
public final class BatchSchedulerFactory implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe(
                        "batch",
                        List.of(Api.PATH),
                        Set.of(FrameworkCapability.GPU_RESOURCES, FrameworkCapability.REGION_AWARE))
                .withKinds("batch")
                .withLabel(PluginLabels.NAMING, "steps")
                .withLabel(PluginLabels.NOUN, "Batch job")
                .withLabel(SharingLabels.FINITE, "true")
                .withLabel(FrameworkProfile.SHORT_TASKS, "true")
                .withLabel(RoutedWorkload.LABEL, "true")
                .withLabel(Devices.LABEL, "true")
                .withLabel(MachineLabels.INTERRUPTIBLE, "true")
                .withLabel(MachineLabels.KEEPS_AGENTS, "true")
                .withTenancy();
    }

    @Override
    public Scheduler create(Start start) {
        return new BatchScheduler(start, describe().framework());
    }
}
