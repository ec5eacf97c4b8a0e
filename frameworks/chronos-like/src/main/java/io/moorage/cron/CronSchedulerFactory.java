package io.moorage.cron;

import io.moorage.api.Devices;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.cron.engine.StateLoader;
import io.moorage.cron.http.Api;
import io.moorage.workload.TurnScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.pf4j.Extension;

/** The extension by which the host finds this framework. */
@Extension
public final class CronSchedulerFactory implements SchedulerFactory, Configurable {
    private static final long RETRY_MILLIS_DEFAULT = 60_000;

    /** The name and default are those of Chronos' flag. */
    private static final Setting<Long> RETRY_MILLIS = Setting.integer(
                    "failure_retry", "milliseconds before a failed attempt is retried", 0, Integer.MAX_VALUE)
            .withDefault(String.valueOf(RETRY_MILLIS_DEFAULT));

    private static final Setting<Boolean> RERUN_PREEMPTED = Setting.flag(
                    "rerun_preempted", "whether a preempted run starts again without using a retry ")
            .withDefault("true");

    private boolean rerunPreempted = true;
    private long retryMillis = RETRY_MILLIS_DEFAULT;

    @Override
    public List<Setting<?>> settings() {
        return List.of(RETRY_MILLIS, RERUN_PREEMPTED);
    }

    @Override
    public void configure(Settings settings) {
        retryMillis = settings.get(RETRY_MILLIS);
        rerunPreempted = settings.get(RERUN_PREEMPTED);
    }

    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe(
                        "chronos",
                        Api.PATH_PREFIXES,
                        Set.of(FrameworkCapability.GPU_RESOURCES, FrameworkCapability.REGION_AWARE))
                .withKinds("cron")
                .withLabel(PluginLabels.NAMING, "names")
                .withLabel(PluginLabels.NOUN, "Cron job")
                .withLabel(PluginLabels.RUNS_IN, "batch")
                .withLabel(PluginLabels.JSON_METRICS, "/v1/scheduler/metrics")
                .withLabel(Devices.LABEL, "true")
                .withLabel(SharingLabels.FINITE, "true")
                .withLabel(MachineLabels.INTERRUPTIBLE, "true")
                .withTenancy();
    }

    @Override
    public Scheduler create(Start start) {
        return new CronScheduler(start, describe().framework(), Duration.ofMillis(retryMillis), rerunPreempted);
    }

    @Override
    public void warmUp(Start start) {
        StateLoader.warmUp();
    }
}
