package io.moorage.master.bundles;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.store.ObjectStore;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.command.plugins.StoredAlerts;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.Grant;
import io.moorage.master.stores.Grants;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.stores.UnusableStoreException;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.protocol.api.StoreApi;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master's bundles: it keeps the leader's catalog, serves agents, and deletes unused bundles. Thread-safe. */
public final class Bundles implements StoreArea.Open, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Bundles.class);

    static final String PARTS = "parts/";

    /** What an image must leave free on the disk that also has the registry. */
    private static final long DISK_RESERVE_BYTES = 1L << 30;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(10);

    private final StoreThreads threads;
    private final Grants grants;
    private final MasterContext master;
    private final Supplier<BundleConfig> config;
    private final BundleStore store;
    private final PeriodicWork upkeep;
    private Optional<Map.Entry<Epoch, BundleCatalog>> current = Optional.empty();
    private volatile Optional<BundleCatalog.InUse> inBackups = Optional.empty();
    private Instant nextSweep = Instant.now().plus(SWEEP_INTERVAL);

    public Bundles(
            MasterContext master,
            Supplier<BundleConfig> config,
            BundleStore store,
            Grants grants,
            StoreThreads threads) {
        this.grants = grants;
        this.threads = threads;
        this.master = master;
        this.config = config;
        this.store = store;
        upkeep = new PeriodicWork("maintain the bundles", CHECK_INTERVAL, this::maintain);
    }

    /** Keeps the bundles that backups need, and those that were in the store before this cluster. */
    public void keepForBackups(Supplier<Set<String>> digests) {
        inBackups = Optional.of(digests::get);
    }

    BundleConfig config() {
        return config.get();
    }

    /** Drops what this leader knows of the store's content, because the cluster has accepted another store. */
    public synchronized void reset() {
        current = Optional.empty();
    }

    /** Returns true if it is certain, without loading the store's plugin, that no bundle exists. */
    public boolean hasNone() {
        return store.neverHeld(BundleKeys.MARKERS);
    }

    @Override
    public String name() {
        return "bundles";
    }

    @Override
    public List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException {
        return hasNone()
                ? List.of()
                : catalog().usage(visible).stream()
                        .map(use -> new StoreApi.StoreAreaUse(
                                name(),
                                use.role(),
                                use.bytes(),
                                Optional.of(config.get().quotaBytes()),
                                "A day after the last use, or sooner to make room."))
                        .toList();
    }

    @Override
    public Optional<String> stall() {
        return store.stall();
    }

    /** The roles of a confined token share one quota with their child roles. */
    @Override
    public Grant authorizeUpload(Caller caller, Optional<Role> named) {
        var role = named.orElseGet(master.authority().requester(caller)::defaultRole);
        if (!mayWrite(caller, role)) {
            throw new HttpException(
                    403,
                    "You cannot store bundles in role '%s'. %s".formatted(role.value(), caller.writeDenialAdvice()));
        }

        return new Grant(
                name(), role, caller.roles().stream().filter(role::within).findFirst(), true);
    }

    boolean sees(Caller caller, Role role) {
        return master.authority().requester(caller).owns(role)
                && master.authority().sight(caller).role(role);
    }

    /** A caller who can submit no workload has no use for a bundle. */
    boolean mayWrite(Caller caller, Role role) {
        return !caller.readOnly()
                && sees(caller, role)
                && master.loop().published().state().decided().plugins().keySet().stream()
                        .filter(plugin -> !plugin.equals(StoredAlerts.OWNER))
                        .anyMatch(plugin -> master.authority().mayUse(caller, plugin, false));
    }

    @Override
    public ObjectStore store() throws IOException {
        return store.get();
    }

    @Override
    public String key(Role role, String name) {
        return BundleKeys.of(role).part(digestOf(name));
    }

    @Override
    public void write(Grant grant, String name, long size, InputStream content) throws IOException {
        if (size > BundleManifest.PART_BYTES_MAX) {
            throw new HttpException(
                    413, "The request body must be at most %d bytes.".formatted(BundleManifest.PART_BYTES_MAX));
        }
        catalog()
                .putPart(
                        new BundleCatalog.Account(grant.role(), grant::sharesQuotaWith),
                        new BundleManifest.Part(digestOf(name), (int) size),
                        content);
    }

    private static String digestOf(String name) {
        if (!name.startsWith(PARTS) || !BundleManifest.isDigest(name.substring(PARTS.length()))) {
            throw new IllegalArgumentException(
                    "A part is named by its SHA-256 in lower-case hexadecimal, after '%s'.".formatted(PARTS));
        }
        return name.substring(PARTS.length());
    }

    /** Work on the catalog. */
    interface Work<T> {
        T run(BundleCatalog catalog) throws IOException;
    }

    /** Runs the work on another thread. The result arrives on the caller's context. */
    <T> Future<T> submit(Work<T> work) {
        return threads.submit(this, () -> work.run(catalog()));
    }

    /** Stores the bundle if all its parts are there, and returns those that are missing. */
    List<BundleManifest.Part> create(BundleCatalog catalog, BundleCatalog.Account account, BundleManifest manifest)
            throws IOException {
        var missing = catalog.create(account, manifest);
        if (StoredImage.isImage(manifest) && !missing.isEmpty()) {
            long needed = missing.stream().mapToLong(BundleManifest.Part::size).sum() + DISK_RESERVE_BYTES;
            if (store.ownUsableBytes().orElse(needed) < needed) {
                throw new HttpException(
                        413,
                        "The image needs %s free on the master's disk. Ask an operator to free space, or to run 'moor setup --store'."
                                .formatted(BundleCatalog.size(needed)));
            }
        }
        return missing;
    }

    /** Responds to an agent. The future always succeeds. */
    public Future<ToAgent> read(AgentId requester, ToMaster.ReadBundle request) {
        return threads.submit(this, () -> readNow(requester, request))
                .otherwise(error -> failure(request, Availability.RETRY, String.valueOf(error.getMessage())));
    }

    private ToAgent readNow(AgentId requester, ToMaster.ReadBundle request) {
        if (!BundleAccess.allows(master.loop().published().state(), requester, request.role())) {
            // The state with this launch may not be published yet.
            return failure(request, Availability.RETRY, "the master knows no starting task that needs it");
        }
        try {
            if (!BundleManifest.isDigest(request.sha256()) || request.offset() < 0) {
                return failure(request, Availability.LOST, "the request is invalid");
            }
            if (request.download() && !request.manifest()) {
                var path = StoreApi.READ_STORE_OBJECT.url(PARTS + request.sha256()) + "?offset=" + request.offset();
                var grant = grants.issue(Grant.toRead(name(), request.role())).grant();
                return new ToAgent.InputData(request.requestId(), new ToAgent.InputData.Download(path, grant));
            }
            var data = request.manifest()
                    ? readManifest(request)
                    : readChunk(BundleKeys.of(request.role()).part(request.sha256()), request);
            return new ToAgent.InputData(request.requestId(), Availability.READ, Blob.of(data));
        } catch (NoSuchFileException missing) {
            return failure(
                    request,
                    Availability.LOST,
                    "role '%s' has no such bundle. Upload it again with 'moor run'"
                            .formatted(request.role().value()));
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot read a bundle.", e);
            return failure(request, Availability.RETRY, "the masters cannot read their store");
        }
    }

    /** A manifest names its role, from which the agent then requests the parts. */
    private byte[] readManifest(ToMaster.ReadBundle request) throws IOException {
        try {
            return readChunk(BundleKeys.of(request.role()).manifest(request.sha256()), request);
        } catch (NoSuchFileException missing) {
            var owner = catalog()
                    .roleOf(request.sha256(), role -> Environment.shareBundles(role, request.role()))
                    .orElseThrow(() -> missing);
            return readChunk(BundleKeys.of(owner).manifest(request.sha256()), request);
        }
    }

    private byte[] readChunk(String key, ToMaster.ReadBundle request) throws IOException {
        return store.get().read(key, request.offset(), LinkProtocol.FILE_CHUNK_BYTES_MAX);
    }

    private static ToAgent failure(ToMaster.ReadBundle request, Availability availability, String cause) {
        return new ToAgent.InputData(request.requestId(), availability, Blob.utf8(cause));
    }

    /** Returns what an operator has to fix, if anything. */
    public Optional<String> problem() {
        return stall().or(upkeep::problem);
    }

    /** Another leader may have changed the store, so each leadership has its own catalog. */
    private BundleCatalog catalog() throws IOException {
        var objects = store.get();
        var epoch = master.loop()
                .published()
                .epoch()
                .orElseThrow(() -> new HttpException(503, "This master is not the leader."));
        synchronized (this) {
            if (current.filter(known -> known.getKey().equals(epoch)).isEmpty()) {
                var heir = Optional.of(epoch.clusterId())
                        .filter(id -> inBackups.isPresent()
                                || ClusterLineage.restoredAt(id).isPresent());
                current = Optional.of(Map.entry(
                        epoch,
                        new BundleCatalog(
                                config,
                                objects,
                                this::inUse,
                                inBackups.orElse(Set::of),
                                heir,
                                InstantSource.system())));
            }
            return current.orElseThrow().getValue();
        }
    }

    private Set<String> inUse() {
        var published = master.loop().published();
        if (!published.leads() || !published.knowsAllTasks()) {
            throw new HttpException(503, "The master is starting, or agents are still reconnecting.");
        }
        return BundleReferences.in(published.state());
    }

    private void maintain() throws IOException {
        try {
            var unused = store.get(); // A standby moves its bundles too.
        } catch (UnusableStoreException reportedElsewhere) {
            return;
        }
        var published = master.loop().published();
        // After a restore, definitions may still be missing.
        if (Instant.now().isAfter(nextSweep)
                && published.leads()
                && published.knowsAllTasks()
                && published.state().decided().hold().isEmpty()
                && !hasNone()) {
            catalog().sweep();
            nextSweep = Instant.now().plus(SWEEP_INTERVAL);
        }
    }

    @Override
    public void close() {
        upkeep.close();
    }
}
