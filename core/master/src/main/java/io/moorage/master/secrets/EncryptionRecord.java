package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.plugins.StoreRecords;
import io.moorage.engine.state.Decided;
import io.moorage.link.previous.PreviousMasters;
import io.moorage.master.loop.MasterLoop;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides whether the store encrypts, which it does unless a master could not read that. A master that is down may run either
 * release, so the registry records since when all have been seen upgraded. Thread-safe.
 */
public final class EncryptionRecord {
    private static final String RECORD = "encryption";

    private final MasterLoop loop;
    private final Supplier<List<Set<String>>> otherMasters;
    private volatile boolean createdCluster;

    /**
     * Reads nothing yet.
     *
     * @param otherMasters their capabilities
     */
    public EncryptionRecord(MasterLoop loop, Supplier<List<Set<String>>> otherMasters) {
        this.loop = loop;
        this.otherMasters = otherMasters;
    }

    /** Called on the loop. The masters of a new cluster run the release of its first leader. */
    public void began(Decided decided) {
        createdCluster = decided.equals(Decided.EMPTY);
    }

    /** Returns the time after which no unencrypted object was begun, if that holds. */
    public Optional<Instant> since() {
        return loop.committed()
                .flatMap(decided -> StoreRecords.read(decided, RECORD))
                .map(Blob::toUtf8)
                .filter(text -> !text.isEmpty())
                .map(Instant::parse);
    }

    /** Brings the record up to date, on the leader. */
    public void record(Instant now) {
        boolean encrypts = encrypts();
        if (encrypts != since().isPresent()) {
            var record = Blob.utf8(encrypts ? now.toString() : "");
            loop.published().epoch().ifPresent(epoch -> loop.offer(epoch, new Command.RecordStore(RECORD, record)));
        }
    }

    /** Returns whether every master that can lead reads what this version writes. */
    public boolean encrypts() {
        return !PreviousMasters.canLead(otherMasters.get(), createdCluster || since().isPresent());
    }
}
