package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Role;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that most definitions do not use.
 *
 * @param pod present if the definition is a pod, whose specification then has the total resources of an instance
 * @param volumeNames the {@code persistent.name} of volumes by their path; only shown
 * @param onVolumeLoss {@code hold} or {@code replace} if the definition has it; see {@link #holdOnVolumeLoss}
 * @param preferRegion whether the service's name leads to instances in the caller's region first
 */
public record AppOptions(
        Optional<PodDefinition> pod,
        Optional<HealthCheckDefinition> check,
        ProcessOptions process,
        List<ExternalVolume> externalVolumes,
        List<VolumeSpec> persistentVolumes,
        boolean everyAgent,
        List<Role> visibleTo,
        Map<String, String> volumeNames,
        Optional<String> onVolumeLoss,
        boolean preferRegion,
        Routing routing,
        Behavior behavior) {
    static final String ON_VOLUME_LOSS = "onVolumeLoss";
    private static final String REPLACE = "replace";

    public AppOptions {
        volumeNames = Map.copyOf(volumeNames);
        visibleTo = List.copyOf(visibleTo);
        externalVolumes = List.copyOf(externalVolumes);
        persistentVolumes = List.copyOf(persistentVolumes);
    }

    static AppOptions read(Cursor app, TaskSpec spec, Networking networking, Routing routing, Behavior behavior) {
        return new AppOptions(
                Optional.empty(),
                app.object("check")
                        .filter(check -> !check.node().isEmpty())
                        .map(check -> CheckJson.read(check, networking.ports().size())),
                ProcessOptions.read(app, spec),
                ExternalVolume.readAll(app, spec),
                PersistentVolumeJson.readAll(app, spec.image().isPresent()),
                EveryAgent.isSet(app),
                VisibleTo.read(app),
                PersistentVolumeJson.readNames(app),
                Stream.of("hold", REPLACE)
                        .filter(app.get(ON_VOLUME_LOSS).asText()::equalsIgnoreCase)
                        .findFirst(),
                false,
                routing,
                behavior);
    }

    /** Returns whether an instance whose persistent volumes are lost stays down, instead of starting with empty ones. */
    public boolean holdOnVolumeLoss() {
        return !onVolumeLoss.equals(Optional.of(REPLACE));
    }

    void write(ObjectNode json) {
        check.ifPresent(given -> CheckJson.write(json.putObject("check"), given));
        process.write(json);
        writeShared(json);
        PersistentVolumeJson.write(json, persistentVolumes, volumeNames);
        externalVolumes.forEach(
                volume -> volume.write(json.withArray("/container/volumes").addObject()));
    }

    /** Writes the fields that apps and pods have in the same form. */
    void writeShared(ObjectNode json) {
        VisibleTo.write(json, visibleTo);
        onVolumeLoss.ifPresent(choice -> json.put(ON_VOLUME_LOSS, choice));
    }

    AppOptions withPod(PodDefinition definition, Routing ofEndpoints) {
        return with(Optional.of(definition), ofEndpoints, behavior);
    }

    AppOptions withBehavior(Behavior changed) {
        return with(pod, routing, changed);
    }

    private AppOptions with(Optional<PodDefinition> newPod, Routing newRouting, Behavior newBehavior) {
        return new AppOptions(
                newPod,
                check,
                process,
                externalVolumes,
                persistentVolumes,
                everyAgent,
                visibleTo,
                volumeNames,
                onVolumeLoss,
                preferRegion,
                newRouting,
                newBehavior);
    }

    /** Drops the settings whose change restarts no instance, and those that follow from the labels. */
    AppOptions withoutDescriptions() {
        return new AppOptions(
                pod,
                check,
                process,
                externalVolumes,
                persistentVolumes,
                everyAgent,
                List.of(),
                Map.of(),
                Optional.empty(),
                false,
                Routing.DEFAULT,
                Behavior.standard(AddressVariables.NONE, Map.of()));
    }

    /** Adds the settings that agents receive as Docker parameters. */
    TaskSpec applyTo(TaskSpec spec) {
        if (externalVolumes.isEmpty() && process.shmSizeMib().isEmpty()) {
            return spec;
        }
        return spec.withParameters(Stream.concat(
                        externalVolumes.stream().map(ExternalVolume::parameter),
                        process.shmSizeMib().stream().map(size -> new ContainerInfo.Parameter("shm-size", size + "m")))
                .toList());
    }
}
