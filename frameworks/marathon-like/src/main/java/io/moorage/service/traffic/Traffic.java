package io.moorage.service.traffic;

import io.moorage.api.Role;
import io.moorage.service.model.AppId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The figures of all routed workloads, by their IDs in the catalog. Nothing is stored, so they start again after a failover. Not
 * thread-safe.
 */
public final class Traffic {
    /** The period of the figures in reports. */
    public static final Duration PERIOD = Duration.ofMinutes(5);

    /** A busy release takes about 15 KiB, and an idle one less than 1 KiB. */
    static final int RELEASES_MAX = 5_000;

    static final int RELEASES_PER_TEAM_MAX = 2_500;
    static final int RELEASES_PER_WORKLOAD_MAX = 10;
    static final int PROXIES_MAX = 10_000;

    private static final Duration EXPIRY_PAUSE = Duration.ofMinutes(1);
    private static final Duration METRICS_PAUSE = Duration.ofSeconds(2);

    private final Map<String, Workload> byId = new TreeMap<>();
    private final Map<String, Integer> releasesByTeam = new HashMap<>();
    /** The number of each proxy's last report, oldest first. It outlasts the registration, which an outage may end. */
    private final LinkedHashMap<String, Long> sequences = new LinkedHashMap<>();

    /** When a limit last kept a sample of a workload out. */
    private final Map<String, Instant> refusedAt = new HashMap<>();

    private int releases;
    private Instant since = Instant.MAX;
    private Instant publishedAt = Instant.EPOCH;
    private Instant expiredAt = Instant.EPOCH;
    private boolean changed;

    /** How a workload appears in metrics. */
    public record Name(String kind, String id, Role role) {}

    record Workload(Name name, List<ReleaseTraffic> releases) {
        String team() {
            return name.role().value().split("/", 2)[0];
        }
    }

    /**
     * Returns the requests that a release completed in a period of the last 15 minutes. Both times are rounded down to seconds, and
     * the second of {@code to} is left out.
     *
     * @param release the configuration version with which the instances were launched
     */
    public Counts counts(AppId app, Instant release, Instant from, Instant to) {
        return releases(app.value()).stream()
                .filter(one -> one.release.equals(Optional.of(release)))
                .map(one -> one.counts(from.getEpochSecond(), to.getEpochSecond()))
                .reduce(Counts.NONE, Counts::plus);
    }

    /** Returns the latency of all of an app's releases in the last {@link #PERIOD}. */
    public Latency latency(AppId app, Instant now) {
        var sum = new Latency();
        long end = now.getEpochSecond() + 1;
        releases(app.value()).forEach(one -> one.addLatency(end - PERIOD.toSeconds(), end, sum));
        return sum;
    }

    /** Returns false for a report that has arrived before. A proxy numbers its reports, and sends them in order. */
    public boolean isNew(String proxy, long sequence) {
        var last = sequences.get(proxy);
        if (last != null && sequence <= last) {
            return false;
        }
        sequences.putLast(proxy, sequence);
        if (sequences.size() > PROXIES_MAX) {
            sequences.pollFirstEntry();
        }
        return true;
    }

    /** Adds a sample of a workload, which was taken at a time that is not after {@code now}. */
    public void add(Sample sample, Name name, Instant at, Instant now) {
        var workload = byId.computeIfAbsent(sample.id(), id -> new Workload(name, new ArrayList<>()));
        var release = workload.releases().stream()
                .filter(one -> one.release.equals(sample.release()))
                .findFirst()
                .or(() -> open(workload, sample.release(), now));
        if (release.isPresent()) {
            release.get().add(sample, at, now);
            changed = true;
        } else {
            refusedAt.put(sample.id(), now);
        }
    }

    private Optional<ReleaseTraffic> open(Workload workload, Optional<Instant> release, Instant now) {
        if (workload.releases().size() == RELEASES_PER_WORKLOAD_MAX) {
            close(workload, Collections.min(workload.releases(), Comparator.comparing(one -> one.reportedAt)));
        }
        if (!hasRoom(workload)) {
            return Optional.empty();
        }
        var opened = new ReleaseTraffic(release, now);
        workload.releases().add(opened);
        releases++;
        releasesByTeam.merge(workload.team(), 1, Integer::sum);
        return Optional.of(opened);
    }

    private boolean hasRoom(Workload workload) {
        return releases < RELEASES_MAX && releasesByTeam.getOrDefault(workload.team(), 0) < RELEASES_PER_TEAM_MAX;
    }

    private void close(Workload workload, ReleaseTraffic release) {
        workload.releases().remove(release);
        releases--;
        releasesByTeam.computeIfPresent(workload.team(), (team, count) -> count == 1 ? null : count - 1);
        changed = true;
    }

    /** Deletes the figures of a workload that was removed, or that moved to another role. */
    public void remove(String id) {
        refusedAt.remove(id);
        Optional.ofNullable(byId.remove(id))
                .ifPresent(workload -> List.copyOf(workload.releases()).forEach(one -> close(workload, one)));
    }

    /** Deletes idle releases that a later one has replaced, and all idle ones at a limit. Call it in each turn. */
    public void expire(Instant now) {
        since = since(now);
        if (Duration.between(expiredAt, now).abs().compareTo(EXPIRY_PAUSE) < 0) {
            return;
        }
        expiredAt = now;
        refusedAt.values().removeIf(at -> Duration.between(at, now).abs().compareTo(PERIOD) > 0);
        boolean crowded = releases >= RELEASES_MAX;
        var fullTeams = releasesByTeam.entrySet().stream()
                .filter(team -> team.getValue() >= RELEASES_PER_TEAM_MAX)
                .map(Map.Entry::getKey)
                .toList();
        for (var workload : byId.values()) {
            var latest = workload.releases().stream()
                    .flatMap(one -> one.release.stream())
                    .max(Comparator.naturalOrder());
            for (var one : List.copyOf(workload.releases())) {
                boolean replaced = one.release.isPresent() && !one.release.equals(latest);
                if (one.expire(now) && (replaced || crowded || fullTeams.contains(workload.team()))) {
                    close(workload, one);
                }
            }
        }
    }

    /** Returns whether the metrics should be published again. That is expensive, so it is true at most every few seconds. */
    public boolean takeChanged(Instant now) {
        if (!changed || Duration.between(publishedAt, now).abs().compareTo(METRICS_PAUSE) < 0) {
            return false;
        }
        changed = false;
        publishedAt = now;
        return true;
    }

    /** Returns whether a limit has recently kept requests of a workload from being counted. */
    public boolean lacksRoom(String id) {
        return refusedAt.containsKey(id);
    }

    /** Returns when counting began. */
    Instant since(Instant now) {
        return since.isBefore(now) ? since : now;
    }

    List<ReleaseTraffic> releases(String id) {
        var workload = byId.get(id);
        return workload == null ? List.of() : workload.releases();
    }

    Map<String, Workload> workloads() {
        return byId;
    }
}
