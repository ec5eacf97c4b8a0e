package io.moorage.grid.hazelcast;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import com.hazelcast.spi.exception.RetryableHazelcastException;

/**
 * Postpones a partition's migration until its owner is connected to the destination.
 *
 * <p>The owner locks the partition and then sends its data. Hazelcast silently drops a packet for which it gets no connection within
 * 1.5 s, and a tunnel with TLS to a cold or busy master can take longer. The partition would stay locked until the call times out.
 */
final class ConnectBeforeMigration implements MigrationInterceptor {
    private final Node node;

    ConnectBeforeMigration(Node node) {
        this.node = node;
    }

    /** On the owner, this runs before the partition is locked. The oldest member repeats a request that is rejected. */
    @Override
    public void onMigrationStart(MigrationParticipant participant, MigrationInfo migration) {
        var destination = migration.getDestinationAddress();
        if (participant == MigrationParticipant.SOURCE
                && !destination.equals(node.getThisAddress())
                && node.getServer()
                                .getConnectionManager(EndpointQualifier.MEMBER)
                                .getOrConnect(destination)
                        == null) {
            throw new RetryableHazelcastException("There is no connection to %s yet.".formatted(destination));
        }
    }
}
