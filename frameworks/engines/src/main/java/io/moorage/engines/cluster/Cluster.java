package io.moorage.engines.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.VolumeWriter;
import io.moorage.api.WorkloadIds;
import io.moorage.api.volume.VolumeUse;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.StoredForm;
import io.moorage.workload.gang.Member;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stored cluster.
 *
 * @param template a copy of the template, so that upgrading the plugin restarts nothing
 * @param users the admitted user of each component that has one
 * @param protect whether the firewall must keep its ports from other users; false in records of release 0.2
 * @param closed whether, without {@code protect}, each task needs the firewall, its own authentication or a loopback address;
 *     false in records before release 0.6
 * @param submitter with whom its tasks' tokens are revoked; empty if they have none
 */
public record Cluster(
        String id,
        Role role,
        JsonNode template,
        JsonNode definition,
        Map<String, String> users,
        Phase phase,
        boolean protect,
        boolean closed,
        Optional<String> submitter) {

    public Cluster {
        submitter = Objects.requireNonNullElse(submitter, Optional.empty());
    }

    /** Whether the cluster should run. A REMOVED cluster stays stored while it has volumes or records. */
    public enum Phase {
        ACTIVE,
        REMOVED,
        PURGED
    }

    public Cluster in(Phase next) {
        return new Cluster(id, role, template, definition, users, next, protect, closed, submitter);
    }

    public StoredForm source() {
        return new StoredForm(template, definition);
    }

    public Cluster with(StoredForm source) {
        return new Cluster(id, role, source.template(), source.definition(), users, phase, protect, closed, submitter);
    }

    public TaskSpec taskSpec(Component component) {
        var task = component
                .task()
                .withIdentity(role, Optional.ofNullable(users.get(component.name())))
                .withSubmitter(submitter);
        var writer = writer(component);
        return task.mounts().isEmpty()
                ? task
                : task.withOptions(task.options()
                        .withMounts(task.mounts().stream()
                                .map(mount -> mount.withWriter(writer))
                                .toList()));
    }

    private Optional<VolumeWriter> writer(Component component) {
        return Optional.of(new VolumeWriter(VolumeWriter.name("engine", id), component.name()));
    }

    /** Returns the claims on named volumes, which end when the cluster is removed. */
    public List<VolumeUse> volumeUses(ClusterSpec spec) {
        return VolumeUses.merge(spec.components().values().stream()
                .filter(any -> phase == Phase.ACTIVE)
                .flatMap(component -> Stream.concat(
                                component.task().mounts().stream(), InstanceVolumes.mount(this, component).stream())
                        .map(mount -> VolumeUses.of(
                                VolumeWriter.name("engine", id),
                                role,
                                mount,
                                Math.max(
                                        component.scaling().count(),
                                        component.scaling().max()),
                                false))));
    }

    /** Returns the placement requirements of an instance, whose own volume is a persistent or a named one. */
    public Member member(Component component, int index, boolean revocable, boolean persistent) {
        var task = taskSpec(component).withRevocable(revocable);
        var own = InstanceVolumes.mount(this, component)
                .filter(any -> !persistent)
                .map(mount -> mount.forInstance(index).withWriter(writer(component)));
        if (own.isPresent()) {
            task = task.withOptions(task.options()
                    .withMounts(
                            Stream.concat(task.mounts().stream(), own.stream()).toList()));
        }
        return new Member(component.name(), index, task, component.portCount())
                .withVolumes(
                        id,
                        component.volumeMib() == 0 || own.isPresent()
                                ? List.of()
                                : List.of(new VolumeSpec("data", component.volumeMib())));
    }

    /** Returns the name of an instance in the launch queue, which is also the key of its volume. */
    public String key(String component, int index) {
        return keyPrefix(id) + component + "-" + index;
    }

    /** Returns the start of all keys of an engine. Those of {@code shop/ray} must not start with that of {@code shop}. */
    public static String keyPrefix(String id) {
        return WorkloadIds.flat(id) + "/";
    }

    /** Returns the ID of the engine that a key belongs to. */
    static String idIn(String key) {
        return WorkloadIds.ofFlat(key.substring(0, key.indexOf('/')));
    }
}
