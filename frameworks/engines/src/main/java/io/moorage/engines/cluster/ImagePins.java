package io.moorage.engines.cluster;

import io.moorage.api.ImageResolution;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskStatus;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.state.StateTable;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps all tasks of a cluster on one image for each tag, because a head and its workers need the same version. The first task that
 * starts reports the digest, which stays until all components with that image restart.
 */
record ImagePins(Clusters clusters, StateTable<Digests> table) {
    /** The stored digests of one cluster, by image. */
    public record Digests(Map<String, String> byImage) {}

    /** Returns the task with the digest of its image, or with a request for it. */
    TaskInfo pin(Cluster cluster, Component component, TaskInfo task) {
        return tag(component)
                .map(image -> ImageTag.pin(
                        task, Optional.ofNullable(digests(cluster).get(image)), resolution(cluster, image)))
                .orElse(task);
    }

    private static Optional<String> tag(Component component) {
        return ImageTag.of(component.task());
    }

    /** Tasks that have reported no digest may run the image that the agents have, so only a new start asks for the newest. */
    private ImageResolution resolution(Cluster cluster, String image) {
        boolean hasRun = clusters.spec(cluster).components().values().stream()
                .filter(component -> tag(component).equals(Optional.of(image)))
                .anyMatch(component -> clusters.history(cluster.id(), component.name())
                        .readyDigest()
                        .equals(component.digest()));
        return hasRun ? ImageResolution.PRESENT : ImageResolution.NEWEST;
    }

    /** Stores the digest that a task reports. Returns false if the cluster has another, because the tag has just moved. */
    boolean accept(Instance task, TaskStatus status) {
        var reported = ImageTag.reportedDigest(status).filter(any -> task.goal() == Instance.Goal.RUN);
        var cluster = clusters.find(task.launch().cluster()).orElseThrow();
        var image = reported.flatMap(any -> clusters.component(task))
                .filter(component -> !new TaskFactory(clusters, cluster, component)
                        .earlierSettings()
                        .test(task))
                .flatMap(ImagePins::tag);
        if (image.isEmpty()) {
            return true;
        }
        var digests = digests(cluster);
        var pinned = digests.computeIfAbsent(image.get(), any -> reported.orElseThrow());
        store(cluster, digests);
        return reported.equals(Optional.of(pinned));
    }

    /** Keeps only the digests of the images that an unchanged component uses. */
    void change(Cluster cluster, ClusterSpec before, ClusterSpec after) {
        var digests = digests(cluster);
        digests.keySet()
                .removeIf(image -> after.components().values().stream()
                        .filter(component -> tag(component).equals(Optional.of(image)))
                        .noneMatch(component -> before.components().containsKey(component.name())
                                && before.component(component.name()).digest().equals(component.digest())));
        store(cluster, digests);
    }

    /** Sets the digests of the tags that a cluster uses. The tasks that run another one are replaced. */
    void set(Cluster cluster, Map<String, String> wanted) {
        var before = digests(cluster);
        var after = digests(cluster);
        clusters.spec(cluster).components().values().stream()
                .flatMap(component -> tag(component).stream())
                .filter(wanted::containsKey)
                .forEach(image -> after.put(image, wanted.get(image)));
        store(cluster, after);
        for (var task : clusters.instances(cluster.id())) {
            clusters.component(task)
                    .flatMap(ImagePins::tag)
                    .filter(image -> before.containsKey(image) && !Objects.equals(before.get(image), after.get(image)))
                    .ifPresent(any -> clusters.putInstance(task.outdated()));
        }
    }

    void forget(Cluster cluster) {
        table.remove(cluster.id());
    }

    Map<String, String> digests(Cluster cluster) {
        return new TreeMap<>(table.get(cluster.id()).map(Digests::byImage).orElse(Map.of()));
    }

    private void store(Cluster cluster, Map<String, String> digests) {
        if (digests.isEmpty()) {
            forget(cluster);
        } else {
            table.put(cluster.id(), new Digests(digests));
        }
    }
}
