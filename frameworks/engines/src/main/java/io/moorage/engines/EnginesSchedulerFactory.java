package io.moorage.engines;

import io.moorage.api.Devices;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.TurnScheduler;
import java.util.List;
import java.util.Set;
import org.pf4j.Extension;

/** The extension through which the master creates the scheduler. */
@Extension
public final class EnginesSchedulerFactory implements SchedulerFactory {
    static final String PATH = "/moorage/v1/engines";

    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe(
                        "engines",
                        List.of(PATH),
                        Set.of(FrameworkCapability.GPU_RESOURCES, FrameworkCapability.REGION_AWARE))
                .withKinds("engine")
                .withLabel(PluginLabels.NAMING, "members")
                .withLabel(PluginLabels.TASK_ROUTES, PATH + "/records " + PATH + "/moorage-flink.jar")
                .withLabel(ClusterAgent.LABEL, "true")
                .withLabel(RoutedWorkload.LABEL, "true")
                .withLabel(Devices.LABEL, "true")
                .withLabel(MachineLabels.INTERRUPTIBLE, "true")
                .withTenancy();
    }

    @Override
    public Scheduler create(Start start) {
        return new EnginesScheduler(start, describe().framework());
    }
}
