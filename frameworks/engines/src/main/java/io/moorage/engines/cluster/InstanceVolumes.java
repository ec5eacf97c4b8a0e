package io.moorage.engines.cluster;

import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.FormatTemplates;
import io.moorage.workload.Turn;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.volume.VolumeBinding;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The named volume that each instance has at {@code data}. A persistent volume that an earlier release created
 * is adopted under that name when its task has stopped.
 */
record InstanceVolumes(Clusters clusters, Cluster cluster, Turn turn) {
    /** Returns the mount for each instance of a component, if it has a volume without a name. */
    static Optional<NamedMount> mount(Cluster cluster, Component component) {
        if (component.volumeMib() == 0) {
            return Optional.empty();
        }
        var name = new OwnVolumes(cluster.id())
                .name(component.name()
                        + FormatTemplates.volumeSuffix(cluster.template()).orElse(""));
        return Optional.of(new NamedMount(
                name,
                "data",
                false,
                true,
                component.volumeMib(),
                Optional.of(component.volumeSettings()),
                Optional.empty(),
                Optional.empty()));
    }

    /**
     * Returns whether an instance launches with a persistent volume. A master of the previous release finds no other, and would
     * start the instance empty.
     */
    boolean isPersistent(Component component, int index) {
        return clusters.volumes().find(cluster.key(component.name(), index)).isPresent()
                || (clusters.amongPreviousMasters() && !mayHaveNamedVolumes(component) && !exist(component, index));
    }

    /** Such volumes may not be known here yet. */
    private boolean mayHaveNamedVolumes(Component component) {
        return !clusters.history(cluster.id(), component.name()).readyDigest().isEmpty()
                && clusters.volumes()
                        .withPrefix(Cluster.keyPrefix(cluster.id()))
                        .isEmpty();
    }

    /** Starts to adopt the persistent volumes that no task uses. */
    void adopt() {
        if (clusters.amongPreviousMasters()) {
            return;
        }
        var adoptions = clusters.volumes().adoptions();
        var used = clusters.instances(cluster.id()).stream()
                .map(task ->
                        cluster.key(task.launch().component(), task.launch().index()))
                .collect(Collectors.toSet());
        for (var component : clusters.spec(cluster).components().values()) {
            mount(cluster, component).ifPresent(mount -> {
                var prefix = Cluster.keyPrefix(cluster.id()) + component.name() + "-";
                for (var binding : clusters.volumes().withPrefix(prefix)) {
                    var index = binding.key().substring(prefix.length());
                    if (index.matches("[0-9]{1,9}") && !used.contains(binding.key())) {
                        adoptions.begin(
                                turn,
                                cluster.id(),
                                binding,
                                List.of(mount.forInstance(Integer.parseInt(index))
                                        .name()),
                                mount.settings().orElseThrow());
                    }
                }
                if (component.volumeSettings().emptyIfLost()) {
                    adoptions.abandonLost(cluster.id(), name -> name.matches(Pattern.quote(mount.name()) + "-[0-9]+"));
                }
            });
        }
    }

    /** Returns whether the instance's data is still being adopted, so that a launch would create an empty volume. */
    boolean isPending(Component component, int index) {
        return name(component, index)
                .filter(clusters.volumes().adoptions().pending(cluster.role())::contains)
                .isPresent();
    }

    /** Returns whether the instance has a volume of either kind. */
    boolean exist(Component component, int index) {
        return clusters.volumes().find(cluster.key(component.name(), index)).isPresent()
                || isPending(component, index)
                || named(component, index).isPresent();
    }

    /** Returns the host with the instance's data. */
    Optional<String> host(Component component, int index) {
        return clusters.volumes()
                .find(cluster.key(component.name(), index))
                .filter(volume -> volume.state() != VolumeBinding.State.LOST)
                .map(VolumeBinding::host)
                .or(() -> named(component, index).flatMap(ClusterVolume::holder).map(ClusterVolume.Holder::hostname));
    }

    private Optional<ClusterVolume> named(Component component, int index) {
        return name(component, index).flatMap(name -> turn.volumes().find(cluster.role(), name));
    }

    private Optional<String> name(Component component, int index) {
        return mount(cluster, component).map(mount -> mount.forInstance(index).name());
    }
}
