package io.moorage.master.storage;

import io.moorage.master.archive.Archive;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.GuardedStore;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.master.taskhistory.TaskHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread with which a leader encrypts the objects that were stored without encryption. A store cannot list its directories, so
 * the tasks come from this master's history. Each master therefore makes one pass, and notes that in its own data.
 */
public final class StoreConversion implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreConversion.class);
    private static final String DONE_FILE = "store-encrypted";
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int BATCH_SIZE = 200;

    /** For the unencrypted uploads that were under way, and for clocks that differ. */
    private static final Duration MARGIN = Duration.ofMinutes(10);

    private final MasterContext master;
    private final ClusterStores stores;
    private final StoreEncryption encryption;
    private final TaskHistory history;
    private final PeriodicWork worker;

    // Only the worker uses these.
    private String pass = "";
    private long lastTask;

    public StoreConversion(
            MasterContext master, ClusterStores stores, StoreEncryption encryption, TaskHistory history) {
        this.master = master;
        this.stores = stores;
        this.encryption = encryption;
        this.history = history;
        worker = new PeriodicWork("encrypt the older objects of the store", INTERVAL, this::run);
    }

    private void run() throws IOException, InterruptedException {
        var since = encryption.state().since();
        var records = stores.all().stream().map(GuardedStore::record).toList();
        if (since.isEmpty()
                || !mayWrite()
                || records.contains(Optional.empty())
                || stores.problem().isPresent()) {
            return;
        }
        var limit = since.get().plus(MARGIN);
        // A single master never writes unencrypted objects.
        if (!master.peers().others().isEmpty() && Instant.now().isBefore(limit)) {
            return;
        }
        // The IDs of stores are secrets.
        var current = since.get() + " "
                + records.stream()
                        .map(record -> record.orElseThrow().id())
                        .toList()
                        .hashCode();
        var done = stores.data.resolve(DONE_FILE);
        if (Files.exists(done) && Files.readString(done).equals(current)) {
            return;
        }
        if (!current.equals(pass)) {
            pass = current;
            lastTask = 0;
        }
        if (convertTasks(limit) && convertBundles()) {
            Files.writeString(done, current);
            LOG.info("All objects of the store are encrypted.");
        }
    }

    private boolean convertTasks(Instant limit) throws IOException, InterruptedException {
        for (var tasks = history.launchedBefore(limit, lastTask, BATCH_SIZE);
                !tasks.isEmpty();
                tasks = history.launchedBefore(limit, lastTask, BATCH_SIZE)) {
            for (var task : tasks) {
                if (!stores.encryptedMain.convert(
                        Archive.directory(task.getValue().run()), this::mayWrite)) {
                    return false;
                }
                lastTask = task.getKey();
            }
        }
        return true;
    }

    private boolean convertBundles() throws IOException, InterruptedException {
        boolean complete = true;
        for (var directory : stores.bundles().directories()) {
            complete &= stores.encryptedBundles.convert(directory, this::mayWrite);
        }
        return complete;
    }

    /** The former cluster of a restore on hold may still use the store. */
    private boolean mayWrite() {
        var published = master.loop().published();
        return published.knowsAllTasks() && !published.state().decided().held();
    }

    /** Returns why the last attempt failed, if it did. */
    public Optional<String> problem() {
        return worker.problem();
    }

    @Override
    public void close() {
        worker.close();
    }
}
