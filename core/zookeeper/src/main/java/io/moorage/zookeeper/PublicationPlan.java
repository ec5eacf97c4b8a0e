package io.moorage.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The changes that a master makes to the nodes that it has just listed. Pure. */
final class PublicationPlan {
    /** Creation comes first, so that clients see no gap between two leaders. */
    final boolean create;

    final List<MasterNode> delete = new ArrayList<>();

    /** Whether the master has a node that it keeps. */
    final boolean published;

    /** The first node of Mesos or of another cluster. Such nodes are never deleted. */
    final Optional<MasterNode> foreign;

    /** Takes the nodes in the order of the election, and this master if it leads. */
    PublicationPlan(List<MasterNode> nodes, Optional<PublishedMaster> leader) {
        MasterNode firstForeign = null;
        MasterNode kept = null;
        // A leader that was paused may not know yet that it has been replaced.
        boolean leads = leader.isPresent() && nodes.stream().noneMatch(node -> isNewer(node, leader.get()));
        for (MasterNode node : nodes) {
            if (!leads) {
                if (node.own) {
                    delete.add(node);
                }
            } else if (!isOfCluster(node, leader.get())) {
                firstForeign = firstForeign == null ? node : firstForeign;
            } else if (kept == null && firstForeign == null && node.own && !isOlder(node, leader.get())) {
                kept = node;
            } else {
                // Behind a Mesos master, even this master's node would win the next election of Mesos.
                delete.add(node);
            }
        }
        foreign = Optional.ofNullable(firstForeign);
        published = kept != null;
        create = leads && !published && !foreign.isPresent();
    }

    private static boolean isOfCluster(MasterNode node, PublishedMaster leader) {
        return node.master.isPresent() && node.master.get().cluster().equals(leader.cluster());
    }

    private static boolean isNewer(MasterNode node, PublishedMaster leader) {
        return isOfCluster(node, leader) && node.master.get().term() > leader.term();
    }

    private static boolean isOlder(MasterNode node, PublishedMaster leader) {
        return isOfCluster(node, leader) && node.master.get().term() < leader.term();
    }
}
