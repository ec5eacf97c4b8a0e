package io.moorage.master.snapshots;

import io.moorage.codec.DiskFiles;
import io.moorage.link.volume.NamedVolume;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the maintenance that is due: one run of each kind at a time, and one for each volume. Thread-safe. */
final class RepositorySchedule {
    private static final Logger LOG = LoggerFactory.getLogger(RepositorySchedule.class);

    static final Duration PAUSE_MIN = Duration.ofMinutes(1);
    static final Duration FIRST_VERIFICATION = Duration.ofHours(1);
    static final Duration VERIFICATION_AFTER_DAMAGE = Duration.ofDays(1);

    /** A pause is this many times as long as the run before it, which limits the time that backups wait. */
    private static final int PAUSE_FACTOR = 10;

    private enum Kind {
        VERIFY,
        PRUNE,
        DELETE
    }

    private record Job(String volumeId, Kind kind) {}

    private record Ended(Instant at, Instant pauseUntil, Optional<String> problem) {}

    private final Repositories repositories;
    private final VolumeRegistry registry;
    private final InstantSource clock;
    private final Executor threads;
    private final Map<Kind, String> running = new ConcurrentHashMap<>();
    private final Map<Job, Ended> ended = new ConcurrentHashMap<>();

    RepositorySchedule(Repositories repositories, Executor threads) {
        this.repositories = repositories;
        this.threads = threads;
        registry = repositories.registry;
        clock = repositories.store.clock();
    }

    /** Blocks while it lists repositories for the first time. */
    void startDue() throws IOException {
        ended.keySet().removeIf(job -> !registry.volumes().containsKey(job.volumeId()));
        repositories.dropForgotten();
        for (var kind : Kind.values()) {
            var lastRuns = Map.copyOf(ended);
            Comparator<NamedVolume> longestWaiting =
                    Comparator.comparing(volume -> Optional.ofNullable(lastRuns.get(new Job(volume.id(), kind)))
                            .map(Ended::at)
                            .orElse(Instant.MIN));
            for (var volume :
                    registry.volumes().values().stream().sorted(longestWaiting).toList()) {
                // While a request is open, an unrecorded snapshot may be its result.
                if (kind != Kind.PRUNE || volume.snapshotRequest().isEmpty()) {
                    startIfDue(kind, volume);
                }
            }
        }
    }

    /** Prunes before the holder starts, because backups that follow each other closely leave no other time. */
    void beforeBackup(NamedVolume volume) throws IOException {
        startIfDue(Kind.PRUNE, volume);
    }

    /** Returns a failure whose work has not succeeded since. */
    Optional<String> problem() {
        return ended.values().stream()
                .flatMap(run -> run.problem().stream())
                .sorted()
                .findFirst();
    }

    private void startIfDue(Kind kind, NamedVolume volume) throws IOException {
        var job = new Job(volume.id(), kind);
        var last = Optional.ofNullable(ended.get(job));
        if (registry.held()
                || running.containsKey(kind)
                || last.filter(run -> run.pauseUntil().isAfter(clock.instant())).isPresent()) {
            return;
        }
        var repository = repositories.of(volume.id());
        boolean due = switch (kind) {
            case VERIFY ->
                needsVerification(
                        volume, repository, last.filter(run -> run.problem().isEmpty()));
            case PRUNE -> needsPruning(volume, repository);
            case DELETE -> Retention.isExpired(volume, clock.instant());
        };
        if (!due) {
            last.filter(run -> run.problem().isPresent()).ifPresent(run -> ended.remove(job, run));
        } else if (claim(kind, volume, repository)) {
            threads.execute(() -> run(job, new MaintenanceRun(repositories.store, registry, repository, volume)));
        }
    }

    private synchronized boolean claim(Kind kind, NamedVolume volume, Repository repository) {
        if (running.containsKey(kind)
                || running.containsValue(volume.id())
                || (kind != Kind.VERIFY && !repository.acquire())) {
            return false;
        }
        // A backup may have ended since the record was read.
        if (!registry.matches(volume.id(), volume::equals)) {
            repository.release();
            return false;
        }
        running.put(kind, volume.id());
        return true;
    }

    private boolean needsVerification(NamedVolume volume, Repository repository, Optional<Ended> last) {
        if (volume.unconfirmed() || volume.destroyedAt().isPresent()) {
            return false;
        }
        var every = repositories.store.config().get().verifyEvery();
        var interval = Retention.hasDamage(volume) ? Collections.min(List.of(every, VERIFICATION_AFTER_DAMAGE)) : every;
        var due = Stream.concat(
                        last.map(Ended::at).stream(),
                        volume.snapshots().stream().flatMap(snapshot -> snapshot.verifiedAt().stream()))
                .max(Comparator.naturalOrder())
                .map(at -> at.plus(interval))
                .orElse(volume.createdAt().plus(Collections.min(List.of(every, FIRST_VERIFICATION))));
        return repository.suspect || (!volume.snapshots().isEmpty() && !due.isAfter(clock.instant()));
    }

    private static boolean needsPruning(NamedVolume volume, Repository repository) throws IOException {
        if (!Retention.allowsChanges(volume)) {
            return false;
        }
        return !Retention.expired(volume).isEmpty()
                || (!Retention.hasDamage(volume)
                        && repository.objects.known().containsKey(RepositoryObjects.CONFIG)
                        && (repository.hasGarbage
                                || !Retention.ids(volume).containsAll(repository.objects.snapshotIds())));
    }

    private void run(Job job, MaintenanceRun run) {
        var start = clock.instant();
        Optional<String> problem = Optional.empty();
        try {
            perform(job.kind(), run);
        } catch (IOException | RuntimeException e) {
            if (isCancellation(e)) {
                if (job.kind() == Kind.VERIFY) {
                    run.repository().suspect = true; // It must run again.
                }
            } else {
                problem = Optional.of("Cannot %s the snapshots of volume '%s' of role '%s': %s"
                        .formatted(
                                job.kind().name().toLowerCase(Locale.ROOT),
                                run.volume().name(),
                                run.volume().role().value(),
                                e.getMessage()));
                LOG.warn("{}", problem.get());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            var end = clock.instant();
            var pause = Collections.max(
                    List.of(PAUSE_MIN, Duration.between(start, end).multipliedBy(PAUSE_FACTOR)));
            ended.put(job, new Ended(end, end.plus(pause), problem));
            run.repository().release();
            running.remove(job.kind());
        }
    }

    private static boolean isCancellation(Throwable error) {
        var cause = error.getCause();
        return error instanceof CancellationException || (cause != null && isCancellation(cause));
    }

    private static void perform(Kind kind, MaintenanceRun run) throws IOException, InterruptedException {
        try {
            switch (kind) {
                case VERIFY -> run.verify();
                case PRUNE -> run.prune();
                case DELETE -> run.delete();
            }
        } finally {
            DiskFiles.deleteTree(run.directory());
        }
    }
}
