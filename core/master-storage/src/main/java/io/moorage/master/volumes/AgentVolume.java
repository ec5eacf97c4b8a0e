package io.moorage.master.volumes;

import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.volume.VolumeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A persistent volume as the registry and its agent know it.
 *
 * @param used whether a task or an executor has it
 * @param reservation the labels of the other resources that are reserved for its instance, if its agent is connected
 */
record AgentVolume(
        AdmittedAgent agent,
        Resource resource,
        boolean used,
        Optional<LiveTask> task,
        Optional<Map<String, String>> reservation) {
    static List<AgentVolume> all(ClusterState state) {
        var all = new ArrayList<AgentVolume>();
        for (var agent : state.decided().agents().values()) {
            if (!agent.converted().isEmpty()) {
                addAll(agent, state.agent(agent.id()), all);
            }
        }
        return all;
    }

    private static void addAll(AdmittedAgent agent, Optional<LiveAgent> live, List<AgentVolume> all) {
        var tasks = new HashMap<ResourceKind, LiveTask>();
        live.stream()
                .flatMap(known -> known.tasks().values().stream())
                .filter(task -> !task.latest().terminal())
                .forEach(task -> task.info().resources().special().forEach(held -> tasks.put(held.kind(), task)));
        var used = live.stream()
                .flatMap(known -> known.used().special().stream())
                .map(Resource::kind)
                .toList();
        var reservations = new HashMap<String, Map<String, String>>();
        agent.converted().special().stream()
                .filter(resource -> !resource.kind().persistent()
                        && live.filter(LiveAgent::connected).isPresent())
                .map(resource -> labels(resource.kind()))
                .forEach(labels -> reservations.put(labels.getOrDefault(RoleClaim.INSTANCE_LABEL, ""), labels));
        for (var resource : agent.converted().special()) {
            var kind = resource.kind();
            kind.disk()
                    .flatMap(Disk::persistence)
                    .ifPresent(persistence -> all.add(new AgentVolume(
                            agent,
                            resource,
                            used.contains(kind) || tasks.containsKey(kind),
                            Optional.ofNullable(tasks.get(kind)),
                            VolumeNames.bindingId(persistence.id()).map(reservations::get))));
        }
    }

    static Map<String, String> labels(ResourceKind kind) {
        return kind.reservation().<Map<String, String>>map(Reservation::labels).orElse(Map.of());
    }

    String id() {
        return persistence().id();
    }

    /** Returns the principal that created it. */
    Optional<String> creator() {
        return persistence().principal();
    }

    private Disk.Persistence persistence() {
        return resource.kind().disk().flatMap(Disk::persistence).orElseThrow();
    }

    Role role() {
        return resource.kind().reservation().map(Reservation::role).orElse(Role.DEFAULT);
    }

    String path() {
        return resource.kind()
                .disk()
                .flatMap(Disk::volume)
                .map(Disk.Volume::containerPath)
                .orElse("");
    }

    double sizeMib() {
        return ((Scalar) resource.value()).units();
    }

    /** Returns the ID of its binding, if the workload library created it. */
    Optional<String> bindingId() {
        return VolumeNames.bindingId(id());
    }

    /** Returns whether its instance is running or about to restart. */
    boolean active() {
        return used || reservation.isPresent();
    }

    /** Returns the key of its last instance or, without a label, the stem of its ID. */
    String key() {
        return label(VolumeNames.KEY_LABEL)
                .or(() -> bindingId().map(VolumeNames::stemOfId))
                .orElse("");
    }

    long createdMillis() {
        var text = labels(resource.kind()).getOrDefault(VolumeNames.TIME_LABEL, "");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Returns the name of the framework that uses it or that reserved it. */
    Optional<String> framework(ClusterState state) {
        return label(VolumeNames.FRAMEWORK_LABEL)
                .or(() -> task.flatMap(
                                known -> state.decided().framework(known.key().frameworkId()))
                        .map(framework -> framework.info().name()));
    }

    /** The instance's reservation is renewed at each launch, so its labels are newer than the volume's. */
    private Optional<String> label(String name) {
        return reservation
                .map(labels -> labels.get(name))
                .or(() -> Optional.ofNullable(labels(resource.kind()).get(name)));
    }
}
