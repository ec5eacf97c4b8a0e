package io.moorage.service;

import io.moorage.api.Blob;
import io.moorage.api.Devices;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.service.engine.ServiceDefaults;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.http.Api;
import io.moorage.service.http.DefaultNetwork;
import io.moorage.service.http.PodKind;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.offer.Packing;
import io.moorage.workload.volume.DetachedVolumes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.pf4j.Extension;

/** The extension by which the host finds this framework. */
@Extension
public final class ServiceSchedulerFactory implements SchedulerFactory, Configurable {
    private static final Setting<Duration> VOLUME_RETENTION = Setting.duration(
                    "volume_retention", "how long the persistent volumes of a removed service are kept")
            .withDefault(DetachedVolumes.RETENTION_DEFAULT.toHours() + "h");

    private static final Setting<Boolean> DELETE_KEEPS_VOLUMES = Setting.flag(
                    "delete_keeps_volumes", "whether a DELETE without 'wipe' keeps persistent volumes ")
            .withDefault("true");

    private boolean deleteKeepsVolumes = true;
    private Optional<DefaultNetwork> defaultNetwork = Optional.empty();
    private Duration volumeRetention = DetachedVolumes.RETENTION_DEFAULT;

    @Override
    public List<Setting<?>> settings() {
        return List.of(VOLUME_RETENTION, DELETE_KEEPS_VOLUMES, DefaultNetwork.SETTING);
    }

    @Override
    public void configure(Settings settings) {
        defaultNetwork = settings.get(DefaultNetwork.SETTING);
        volumeRetention = settings.get(VOLUME_RETENTION);
        deleteKeepsVolumes = settings.get(DELETE_KEEPS_VOLUMES);
    }

    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe(
                        "marathon",
                        Api.PATH_PREFIXES,
                        Set.of(FrameworkCapability.GPU_RESOURCES, FrameworkCapability.REGION_AWARE))
                .withKinds("service", PodKind.NAME)
                .withLabel(PluginLabels.NAMING, "instances")
                .withLabel(PluginLabels.ALWAYS_ON, "true")
                .withLabel(PluginLabels.CATALOG, "/v2/discovery")
                .withLabel(Devices.LABEL, "true")
                .withLabel(ClusterAgent.LABEL, "true")
                .withLabel(ServiceAddresses.LABEL, "true")
                .withLabel(SharingLabels.HOLD_SECONDS, Long.toString(ServiceEngine.HOLD.toSeconds()))
                .withLabel(MachineLabels.INTERRUPTIBLE, "true")
                .withTenancy();
    }

    @Override
    public Scheduler create(Start start) {
        int instancesMax = Optional.ofNullable(start.config().get("master_tasks_max"))
                .map(Integer::valueOf)
                .orElse(Integer.MAX_VALUE);
        var defaults = new ServiceDefaults(volumeRetention, deleteKeepsVolumes, Packing.of(start), instancesMax);
        return new ServiceScheduler(start, describe().framework(), defaultNetwork, defaults);
    }

    @Override
    public void warmUp(Start start) {
        StateCodec.warmUp();
        var app = Blob.utf8("{\"cmd\": \"true\", \"env\": {\"NAME\": \"value\"}}");
        var request = new Request("PUT", "/v2/apps/warm-up", Map.of(), Map.of("content-type", "application/json"), app);
        var definition = Blob.utf8("{\"moorage\": 1, \"kind\": \"service\", \"id\": \"other\", \"command\": \"true\"}");
        var submission = new Request(
                "PUT", SchedulerDescription.WORKLOADS_PATH + "/service", Map.of(), request.headers(), definition);
        var scheduler = create(start);
        for (var event : List.of(
                new SchedulerEvent.Subscribed(new FrameworkId("warm-up")),
                new SchedulerEvent.Requested(new RequestId(1), submission),
                new SchedulerEvent.Requested(new RequestId(2), request))) {
            scheduler.on(new Delivery(start.now(), start.entropy(), event));
        }
    }
}
