package io.moorage.master.stores;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.codec.CodecException;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.plugins.StoreRecords;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.peers.Peers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** The record of the store for one purpose, in the state of a master's loop. */
public record LoopStoreRegistry(MasterLoop loop, Peers peers, String purpose) implements StoreRegistry {
    private static final Duration COMMIT_WAIT_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);

    @Override
    public Optional<StoreRecord> read() {
        var published = loop.published();
        var blob = (published.leads() ? Optional.of(published.state().decided()) : loop.committed())
                .flatMap(decided -> StoreRecords.read(decided, purpose));
        var cluster =
                published.epoch().map(Epoch::clusterId).or(peers::clusterId).map(ClusterId::value);
        try {
            return blob.isEmpty()
                    ? Optional.empty()
                    : Optional.of(StoreRecord.CODEC.decode(blob.get().toBytes()))
                            .filter(record -> cluster.equals(Optional.of(record.cluster())));
        } catch (CodecException e) {
            throw new IllegalStateException("Cannot read the record of the store. Upgrade this master.", e);
        }
    }

    @Override
    public boolean leads() {
        return loop.published().leads();
    }

    @Override
    public void write(String id, String directory) throws IOException {
        var epoch = loop.published().epoch().orElseThrow(() -> new IOException("This master is not the leader."));
        var record = new StoreRecord(id, epoch.clusterId().value(), directory);
        loop.insist(epoch, new Command.RecordStore(purpose, Blob.of(StoreRecord.CODEC.encode(record))));
        long start = System.nanoTime();
        while (!read().equals(Optional.of(record))) {
            if (System.nanoTime() - start > COMMIT_WAIT_MAX.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException("The registry has not recorded the store yet.");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
