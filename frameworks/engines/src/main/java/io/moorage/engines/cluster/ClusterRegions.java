package io.moorage.engines.cluster;

import io.moorage.workload.gang.Assignment;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.spec.HomeRegion;
import java.util.List;
import java.util.Optional;

/** Keeps a cluster that may use remote regions in the region of its first task, for as long as it has tasks or volumes,
 * unless all its components set {@code spanRegions}. */
record ClusterRegions(Clusters clusters, HomeRegion home) {
    /** The stored region of a cluster. A cluster without this record is in the masters' region. */
    public record Region(String name) {}

    /** Binds the launches to the cluster's region. Until it has one, only one launch may wait, because that chooses it. */
    List<Gang> confine(Cluster cluster, List<Gang> launches) {
        if (home.name().isEmpty()
                || launches.isEmpty()
                || !clusters.spec(cluster).remoteRegions()
                || clusters.spec(cluster).components().values().stream()
                        .allMatch(component -> component.task().machines().spanRegions())) {
            return launches;
        }
        if (clusters.instances(cluster.id()).isEmpty()
                && clusters.volumes()
                        .withPrefix(Cluster.keyPrefix(cluster.id()))
                        .isEmpty()) {
            return List.of(launches.getFirst());
        }
        var region = clusters.regions().get(cluster.id()).map(Region::name).or(home::name);
        return launches.stream()
                .map(gang -> new Gang(gang.id(), gang.priority(), gang.members(), gang.running(), region))
                .toList();
    }

    void launched(Cluster cluster, Assignment place) {
        Optional.ofNullable(place.location().get(AgentOffer.REGION))
                .filter(region -> place.member().spec().machines().remoteRegions())
                .ifPresentOrElse(
                        region -> clusters.regions().put(cluster.id(), new Region(region)),
                        () -> clusters.regions().remove(cluster.id()));
    }
}
