package io.moorage.master.backup;

import io.moorage.api.ClusterId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One leadership's view of the backups in the store, which is their only record. It adds backups and deletes old ones. One thread
 * at a time may call the methods that block.
 */
final class BackupCatalog {
    /** Shared chunks are read again after this many backups, to find those that have decayed. */
    static final int VERIFY_EVERY = 24;

    private final BackupRepository repository;
    private final BackupConfig config;
    private final Supplier<BackupSchedule> schedule;
    private final ClusterId cluster;
    private final BooleanSupplier mayWrite;
    private final Map<String, Long> verified = new HashMap<>();
    private final BackupName.Series series;
    private volatile List<Listed> listed = List.of();
    private Set<String> olderChunks = Set.of();
    private long written;

    /** A backup, without a summary if its index is damaged. */
    record Listed(BackupName name, Optional<BackupIndex.Summary> summary) {}

    /** The files of a backup. */
    interface Content {
        void addTo(BackupWriter writer) throws IOException;
    }

    /**
     * Reads the store.
     *
     * @param commit the index of the registry's last commit
     * @param mayWrite whether the leadership lasts, and the cluster is not on hold
     */
    BackupCatalog(
            BackupRepository repository,
            BackupConfig config,
            Supplier<BackupSchedule> schedule,
            ClusterId cluster,
            long commit,
            BooleanSupplier mayWrite)
            throws IOException {
        this.repository = repository;
        this.config = config;
        this.schedule = schedule;
        this.cluster = cluster;
        this.mayWrite = mayWrite;
        refresh();
        // With --masters, the ID follows from the secret. A cluster that has lost its data then differs only by its
        // shorter log.
        series = listed.stream()
                .filter(one -> one.summary().map(BackupIndex.Summary::clusterId).equals(Optional.of(cluster)))
                .findFirst()
                .filter(one -> one.summary().orElseThrow().commit() <= commit)
                .map(one -> one.name().series())
                .orElse(BackupName.Series.of(cluster, nextNumber()));
    }

    /** Returns all backups of the recovery key, newest first. */
    List<Listed> listed() {
        return listed;
    }

    boolean owns(BackupName name) {
        return name.series().equals(series);
    }

    /** Returns this cluster's newest backup whose index is intact. */
    Optional<Listed> newest() {
        return listed.stream()
                .filter(one -> owns(one.name()) && one.summary().isPresent())
                .findFirst();
    }

    /** A backup from the future means that a clock was stepped, and must not delay the next. */
    boolean isDue(Instant now) {
        return newest().flatMap(Listed::summary)
                .map(BackupIndex.Summary::takenAt)
                .filter(at ->
                        !at.isAfter(now) && now.isBefore(at.plus(schedule.get().interval())))
                .isEmpty();
    }

    /** Writes a backup, or nothing that a restore would see. */
    BackupIndex add(long commit, Instant now, Content content) throws IOException {
        requireWritable();
        refresh();
        var name = BackupName.of(Math.max(nextNumber(), series.first()), now, series);
        var stored = repository.chunks(series);
        var previous = newest().isEmpty()
                ? Optional.<BackupIndex>empty()
                : read(newest().orElseThrow().name());
        var writer = new BackupWriter(
                repository,
                name,
                stored,
                verified,
                previous.map(BackupIndex::entries).orElse(List.of()));
        BackupIndex index;
        try {
            content.addTo(writer);
            index = writer.index(config, cluster, commit, now);
            requireWritable();
            repository.write(repository.indexKey(name), BackupIndex.CODEC.encode(index));
        } catch (IOException | RuntimeException e) {
            writer.abandon(e);
            pruneExcess(e);
            throw e;
        }
        listed = Stream.concat(Stream.of(new Listed(name, Optional.of(index.summary()))), listed.stream())
                .toList();
        olderChunks = stored.keySet();
        if (++written % VERIFY_EVERY == 0) {
            verified.clear();
        }
        return index;
    }

    /**
     * Deletes this series' backups that are older than the good ones to keep, and then unused chunks. It deletes only chunks from
     * before its last backup, because newer ones may be another leader's.
     */
    void prune() throws IOException {
        var unused = new HashSet<>(olderChunks);
        var stored = repository.chunks(series).keySet();
        int good = 0;
        refresh();
        for (var name : listed.stream().map(Listed::name).filter(this::owns).toList()) {
            if (good == schedule.get().keep()) {
                requireWritable();
                repository.store().delete(repository.indexKey(name));
                continue;
            }
            var chunks = read(name)
                    .map(index -> index.entries().stream()
                            .flatMap(entry -> entry.chunks().stream())
                            .toList());
            // An unreadable index may be that of a newer version, and may need any chunk.
            chunks.ifPresentOrElse(needed -> needed.forEach(unused::remove), unused::clear);
            good += chunks.filter(stored::containsAll).isPresent() ? 1 : 0;
        }
        refresh();
        for (var id : unused) {
            requireWritable();
            repository.store().delete(repository.chunkKey(series, id));
        }
    }

    /** Applies a lowered {@code --backup-keep} after a failed backup, because a full store takes no new one until then. */
    private void pruneExcess(Exception failure) {
        try {
            var chunks = new HashSet<String>();
            for (var name : listed.stream()
                    .map(Listed::name)
                    .filter(this::owns)
                    .skip(schedule.get().keep())
                    .toList()) {
                read(name).ifPresent(index -> index.entries().forEach(entry -> chunks.addAll(entry.chunks())));
            }
            if (!chunks.isEmpty()) {
                olderChunks = chunks;
                prune();
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Returns the size of this series in the store. Thread-safe. */
    long storedBytes() throws IOException {
        return repository.chunks(series).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private void requireWritable() throws IOException {
        if (!mayWrite.getAsBoolean()) {
            throw new IOException("This master is no longer the leader, or the cluster is on hold.");
        }
    }

    private long nextNumber() {
        return listed.isEmpty() ? 1 : listed.getFirst().name().number() + 1;
    }

    private void refresh() throws IOException {
        var known = listed.stream().collect(Collectors.toMap(Listed::name, one -> one));
        var found = new ArrayList<Listed>();
        for (var name : repository.names()) {
            var one = known.get(name);
            found.add(one != null ? one : new Listed(name, read(name).map(BackupIndex::summary)));
        }
        listed = List.copyOf(found);
    }

    private Optional<BackupIndex> read(BackupName name) throws IOException {
        try {
            return Optional.of(repository.index(name));
        } catch (DamagedBackupException e) {
            listed = listed.stream()
                    .map(one -> one.name().equals(name) ? new Listed(name, Optional.empty()) : one)
                    .toList();
            return Optional.empty();
        }
    }
}
