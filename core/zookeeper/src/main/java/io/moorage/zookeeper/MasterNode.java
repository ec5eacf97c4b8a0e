package io.moorage.zookeeper;

import java.util.Optional;
import java.util.OptionalLong;

/** A child of the path that takes part in Mesos' election. The one with the lowest sequence number is the leader. */
final class MasterNode {
    static final String PREFIX = "json.info_";

    final String name;
    final long sequence;

    /** Empty unless the master is Moorage's. */
    final Optional<PublishedMaster> master;

    /** Whether the node belongs to the session that read it. */
    final boolean own;

    MasterNode(String name, String content, boolean own) {
        this.name = name;
        this.own = own;
        sequence = sequence(name).getAsLong();
        master = name.startsWith(PREFIX) ? PublishedMaster.parse(content) : Optional.empty();
    }

    /** As in Mesos, any name that ends in a number counts, and others such as {@code log_replicas} do not. */
    static OptionalLong sequence(String name) {
        String last = name.substring(name.lastIndexOf('_') + 1);
        return last.matches("-?\\d{1,10}") ? OptionalLong.of(Long.parseLong(last)) : OptionalLong.empty();
    }

    String describe() {
        return master.map(found -> "the master " + found.authority() + " of another Moorage cluster")
                        .orElse("a Mesos master")
                + " (node '" + name + "')";
    }
}
