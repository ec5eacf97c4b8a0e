package io.moorage.master.bundles;

import io.moorage.api.ClusterId;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.store.ObjectStore;
import io.moorage.api.tenancy.Environment;
import io.moorage.master.server.HttpException;
import io.moorage.protocol.api.BundleApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The bundles of all roles during one leadership. The store is the only record of them; times of use are kept in memory, and start
 * again with each leader. Thread-safe, and every method may block.
 */
final class BundleCatalog {
    /** How long an unused bundle stays, so that the next run sends only its changes. */
    static final Duration KEPT = Duration.ofDays(1);

    /** How long it stays even if its tenant needs the room, so that its definition can be submitted. */
    static final Duration KEPT_AT_LEAST = Duration.ofMinutes(5);

    private static final int PAYLOAD_TOO_LARGE = 413;
    private static final String SPARED_ADVICE =
            " Unused bundles also count if a backup needs them, or if they predate a restore or --backups.";

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Role, RoleBundles> roles = new HashMap<>();
    private final List<Upload> uploads = new ArrayList<>();
    private final Supplier<BundleConfig> config;
    private final ObjectStore store;
    private final InUse inUse;
    private final InstantSource clock;
    private final InUse inBackups;
    private final Optional<ClusterId> heir;
    private Optional<InheritedBundles> inherited = Optional.empty();
    private boolean loaded;

    private record Upload(Role role, long bytes) {}

    /** Finds the bundles that definitions or tasks refer to. */
    interface InUse {
        /** Returns the digests of their manifests. Throws an {@link HttpException} if they are not known. */
        Set<String> digests();
    }

    /**
     * The role that receives an upload.
     *
     * @param tenant the roles that share its quota
     */
    record Account(Role role, Predicate<Role> tenant) {}

    BundleCatalog(Supplier<BundleConfig> config, ObjectStore store, InUse inUse, InstantSource clock) {
        this(config, store, inUse, Set::of, Optional.empty(), clock);
    }

    /** {@code heir} is the ID of the cluster if it must spare {@link InheritedBundles}. */
    BundleCatalog(
            Supplier<BundleConfig> config,
            ObjectStore store,
            InUse inUse,
            InUse inBackups,
            Optional<ClusterId> heir,
            InstantSource clock) {
        this.inBackups = inBackups;
        this.heir = heir;
        this.config = config;
        this.store = store;
        this.inUse = inUse;
        this.clock = clock;
    }

    /** Stores the bundle if all its parts are there, and returns those that are missing. */
    List<BundleManifest.Part> create(Account account, BundleManifest manifest) throws IOException {
        boolean image = StoredImage.isImage(manifest);
        // The quota counts a repeated part once, so it does not limit what an agent would load.
        long bytesMax = image
                ? Math.min(config.get().quotaBytes(), StoredImage.BYTES_MAX)
                : config.get().bundleBytesMax();
        if (manifest.bytes() > bytesMax) {
            throw new HttpException(
                    PAYLOAD_TOO_LARGE,
                    "The %s has %s, and the limit is %s."
                            .formatted(image ? "image" : "bundle", size(manifest.bytes()), size(bytesMax)));
        }
        return locked(() -> {
            var own = of(account.role());
            var missing = own.missing(manifest, clock.instant());
            boolean known = own.bundles().containsKey(BundleManifest.digestOf(manifest.id()));
            makeRoom(
                    account,
                    missing.stream()
                                    .mapToLong(part -> RoleBundles.charged(part.size()))
                                    .sum()
                            + (known ? 0 : RoleBundles.charged(manifest.encode().length)));
            if (missing.isEmpty()) {
                prepared(own).putManifest(manifest, clock.instant());
            }
            return missing;
        });
    }

    /** Stores a part unless it exists. Its size counts against the quota while it arrives. */
    void putPart(Account account, BundleManifest.Part part, InputStream content) throws IOException {
        var upload = new Upload(account.role(), RoleBundles.charged(part.size()));
        var own = locked(() -> {
            var found = of(account.role());
            if (found.missing(new BundleManifest(account.role(), List.of(part)), clock.instant())
                    .isEmpty()) {
                return Optional.<RoleBundles>empty();
            }
            makeRoom(account, upload.bytes());
            prepared(found);
            uploads.add(upload);
            return Optional.of(found);
        });
        if (own.isPresent()) {
            try {
                own.get().writePart(part, content);
                locked(() -> {
                    of(account.role()).addPart(part, clock.instant());
                    return part;
                });
            } finally {
                locked(() -> uploads.remove(upload));
            }
        }
    }

    byte[] readPart(Role role, BundleManifest.Part part, long offset, int length) throws IOException {
        return store.read(BundleKeys.of(role).part(part.sha256()), offset, length);
    }

    /** Returns the ID of a build's image, which then stays for as long as a new upload would. */
    Optional<String> findBuilt(Role role, String key) throws IOException {
        var digest = new BuildRecords(store, role, BuildRecords.RECORDS_MAX).find(key);
        return locked(() -> {
            var own = of(role);
            var manifest = digest.filter(own.bundles()::containsKey).isPresent()
                    ? own.read(digest.orElseThrow())
                    : Optional.<BundleManifest>empty();
            if (manifest.isEmpty()
                    || !own.missing(manifest.get(), clock.instant()).isEmpty()) {
                return Optional.<String>empty();
            }
            own.putManifest(manifest.get(), clock.instant());
            return digest.map(BundleManifest::idOf);
        });
    }

    void recordBuilt(Role role, String key, String imageId) throws IOException {
        var stored =
                locked(() -> Set.copyOf(owner(imageId, role::equals).bundles().keySet()));
        new BuildRecords(store, role, BuildRecords.RECORDS_MAX)
                .put(key, BundleManifest.digestOf(imageId), stored::contains);
    }

    /** Returns the bytes that count against the quota, by role. */
    List<BundleApi.BundleRole> usage(Predicate<Role> visible) throws IOException {
        return locked(() -> shown(visible).stream()
                .map(one -> new BundleApi.BundleRole(one.role().value(), one.usedBytes()))
                .toList());
    }

    private List<RoleBundles> shown(Predicate<Role> visible) {
        return roles.values().stream()
                .filter(one -> one.usedBytes() > 0 && visible.test(one.role()))
                .sorted(Comparator.comparing(RoleBundles::role, Role.BY_TREE))
                .toList();
    }

    BundleApi.BundleList list(Predicate<Role> visible) throws IOException {
        return locked(() -> {
            var shown = shown(visible);
            var used = shown.isEmpty() ? Set.<String>of() : inUse.digests();
            var bundles = new ArrayList<BundleApi.Bundle>();
            shown.forEach(one -> new TreeMap<>(one.bundles())
                    .forEach((digest, bytes) -> bundles.add(new BundleApi.Bundle(
                            BundleManifest.idOf(digest),
                            one.role().value(),
                            bytes,
                            used.contains(digest),
                            one.image(digest).map(StoredImage::name)))));
            return new BundleApi.BundleList(
                    bundles, usage(visible), config.get().quotaBytes());
        });
    }

    void remove(String id, boolean force, Predicate<Role> allowed) throws IOException {
        locked(() -> {
            var owner = owner(id, allowed);
            var digest = BundleManifest.digestOf(id);
            // After a promotion, workloads outside an environment depend on its bundles.
            boolean forced = force && allowed.test(Environment.baseOf(owner.role()));
            if (!forced && inUse.digests().contains(digest)) {
                throw new HttpException(409, "A definition, an earlier version of one or a task refers to the bundle.");
            }
            if (!forced && inBackups.digests().contains(digest)) {
                throw new HttpException(409, "A backup refers to the bundle.");
            }
            owner.remove(digest);
            return id;
        });
    }

    /** Reads the parts without the lock, so that it does not delay uploads. */
    BundleApi.BundleChanges compare(String from, String to, Predicate<Role> allowed) throws IOException {
        var before = manifest(from, allowed);
        var after = manifest(to, allowed);
        if (StoredImage.isImage(before) || StoredImage.isImage(after)) {
            throw new HttpException(409, "Cannot list the files of an image. Only directories can be compared.");
        }
        return new BundleDiff(store).between(before, after);
    }

    private BundleManifest manifest(String id, Predicate<Role> allowed) throws IOException {
        return locked(() -> owner(id, allowed)
                .read(BundleManifest.digestOf(id))
                .orElseThrow(() -> new HttpException(409, "Bundle '%s' cannot be read.".formatted(id))));
    }

    /** Returns the role that has the manifest with this digest, if it is an allowed one. */
    Optional<Role> roleOf(String digest, Predicate<Role> allowed) throws IOException {
        return locked(() -> find(digest, allowed).map(RoleBundles::role));
    }

    private RoleBundles owner(String id, Predicate<Role> allowed) {
        return find(BundleManifest.isId(id) ? BundleManifest.digestOf(id) : "", allowed)
                .orElseThrow(() -> missing(id));
    }

    private Optional<RoleBundles> find(String digest, Predicate<Role> allowed) {
        return roles.values().stream()
                .filter(one -> one.bundles().containsKey(digest) && allowed.test(one.role()))
                .findFirst();
    }

    static HttpException missing(String id) {
        return new HttpException(404, "Bundle '%.80s' does not exist.".formatted(id));
    }

    /** Deletes what has not been used for {@link #KEPT}. */
    void sweep() throws IOException {
        locked(() -> {
            refresh();
            sweep(any -> true, KEPT);
            return roles;
        });
    }

    private void sweep(Predicate<Role> chosen, Duration kept) throws IOException {
        var now = clock.instant();
        var swept = roles.values().stream()
                .filter(one -> one.usedBytes() > 0 && chosen.test(one.role()))
                .toList();
        var used = swept.isEmpty() ? Set.<String>of() : inUse.digests();
        var spared = new HashSet<>(inheritedExcept(used));
        spared.addAll(swept.isEmpty() ? Set.of() : inBackups.digests());
        for (var one : swept) {
            one.sweep(used, spared, now.minus(kept), now);
        }
    }

    private Set<String> inheritedExcept(Set<String> used) throws IOException {
        return inherited.isEmpty() ? Set.of() : inherited.get().update(used);
    }

    private void makeRoom(Account account, long bytes) throws IOException {
        if (bytes == 0 || used(account) + bytes <= config.get().quotaBytes()) {
            return;
        }
        sweep(account.tenant(), KEPT_AT_LEAST);
        if (used(account) + bytes > config.get().quotaBytes()) {
            throw new HttpException(
                    PAYLOAD_TOO_LARGE,
                    "The bundles of role '%s' use %s of their quota of %s, and this one needs %s more.%s"
                            .formatted(
                                    account.role().value(),
                                    size(used(account)),
                                    size(config.get().quotaBytes()),
                                    size(bytes),
                                    heir.isPresent() ? SPARED_ADVICE : ""));
        }
    }

    private long used(Account account) {
        return roles.values().stream()
                        .filter(one -> account.tenant().test(one.role()))
                        .mapToLong(RoleBundles::usedBytes)
                        .sum()
                + uploads.stream()
                        .filter(upload -> account.tenant().test(upload.role()))
                        .mapToLong(Upload::bytes)
                        .sum();
    }

    /** A role enters the index only with its first object, because a tenant can name any number of child roles. */
    private RoleBundles of(Role role) {
        return roles.containsKey(role) ? Objects.requireNonNull(roles.get(role)) : new RoleBundles(role, store);
    }

    private RoleBundles prepared(RoleBundles own) throws IOException {
        inheritedExcept(Set.of()); // Stores the list before this cluster's first object.
        own.prepare();
        roles.put(own.role(), own);
        return own;
    }

    private void refresh() throws IOException {
        for (var marker : store.list(BundleKeys.MARKERS)) {
            var role = new Role(new String(store.read(marker.key(), 0, (int) marker.size()), StandardCharsets.UTF_8));
            roles.computeIfAbsent(role, this::of).refresh(clock.instant());
        }
        if (heir.isPresent() && inherited.isEmpty()) {
            inherited = Optional.of(new InheritedBundles(store, heir.get(), roles.values()));
        }
        loaded = true;
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private <T> T locked(Work<T> work) throws IOException {
        lock.lock();
        try {
            if (!loaded) {
                refresh();
            }
            return work.run();
        } finally {
            lock.unlock();
        }
    }

    static String size(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}
