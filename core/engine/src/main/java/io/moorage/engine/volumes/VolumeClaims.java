package io.moorage.engine.volumes;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeWriter;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeClaim.Writers;
import io.moorage.api.volume.VolumeUse;
import io.moorage.api.volume.VolumeWriters;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Claim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The claims that schedulers have declared to this leader, including those on volumes that do not exist yet. The record of a volume
 * has a copy of its claims, which counts until their scheduler has subscribed again.
 */
public final class VolumeClaims {
    /** Each change of a volume stores all its claims again. Jobs beyond the limit take turns with the other writers. */
    static final int PER_VOLUME_MAX = 200;

    private record Workload(FrameworkId frameworkId, String name) {}

    private record Name(Role role, String name) {}

    /**
     * A declared claim.
     *
     * @param number rises with each declaration, and orders the claims on a new volume
     * @param stored whether it was part of a subscription, and so comes from a definition that was already stored
     */
    private record Declared(FrameworkId frameworkId, VolumeUse use, long number, boolean stored) {}

    private final Map<Workload, List<Name>> names = new HashMap<>();
    private final Map<Name, Map<Workload, Declared>> byName = new HashMap<>();
    private final Set<FrameworkId> subscribed = new HashSet<>();
    private long declarations;

    /** Records a scheduler's call, and returns the IDs of the volumes whose claims may have changed. */
    List<String> declare(ClusterState state, FrameworkId frameworkId, SchedulerCall.ClaimVolumes call) {
        var replaced = new HashSet<Workload>();
        call.replaced().forEach(name -> replaced.add(new Workload(frameworkId, name)));
        call.uses()
                .forEach(use ->
                        replaced.add(new Workload(frameworkId, use.claim().workload())));
        if (call.all()) {
            subscribed.add(frameworkId);
            names.keySet().stream()
                    .filter(workload -> workload.frameworkId().equals(frameworkId))
                    .forEach(replaced::add);
        }
        var before = new HashMap<Map.Entry<Workload, Name>, Declared>();
        for (var workload : replaced) {
            for (var name : Optional.ofNullable(names.remove(workload)).orElse(List.of())) {
                byName.computeIfPresent(name, (same, declared) -> {
                    before.put(Map.entry(workload, name), declared.remove(workload));
                    return declared.isEmpty() ? null : declared;
                });
            }
        }
        for (var use : call.uses()) {
            var workload = new Workload(frameworkId, use.claim().workload());
            var name = new Name(use.role(), use.name());
            var old = Optional.ofNullable(before.get(Map.entry(workload, name)));
            var submission = use.claim()
                    .submission()
                    .or(() -> old.flatMap(declared -> declared.use().claim().submission()));
            var declared = new Declared(
                    frameworkId,
                    use.with(use.claim().with(submission)),
                    old.map(Declared::number).orElseGet(() -> ++declarations),
                    old.map(Declared::stored).orElse(call.all()));
            if (byName.computeIfAbsent(name, any -> new HashMap<>()).put(workload, declared) == null) {
                names.computeIfAbsent(workload, any -> new ArrayList<>()).add(name);
            }
        }
        var volumes = state.decided().volumes();
        var affected = call.all()
                ? volumes.all().stream()
                : Stream.concat(call.uses().stream(), before.values().stream().map(Declared::use))
                        .flatMap(use -> use.names().stream().flatMap(name -> volumes.find(use.role(), name).stream()));
        return affected.map(NamedVolume::id).distinct().sorted().toList();
    }

    /** Returns the record with the current claims, and with the setting {@code writers} that a new or changed claim gives. */
    NamedVolume applyTo(ClusterState state, NamedVolume volume) {
        var declared = declared(state, volume);
        if (declared.isEmpty() && volume.claims().isEmpty()) {
            return volume;
        }
        var rule = new VolumeWriters(
                false, volume.claims().stream().map(Claim::claim).toList(), List.of());
        var next = new ArrayList<Claim>();
        for (var old : volume.claims()) {
            var workload = new Workload(old.frameworkId(), old.claim().workload());
            var current = declared.get(workload);
            if (current == null) {
                if (!subscribed.contains(old.frameworkId()) && exists(state, old.frameworkId())) {
                    next.add(old);
                }
            } else if (old.claim().writes() || !current.use().claim().writes()) {
                // A reader that starts to write goes behind the other writers.
                next.add(claim(rule, current));
                declared.remove(workload);
            }
        }
        declared.values().stream()
                .limit(Math.max(0, PER_VOLUME_MAX - next.size()))
                .forEach(current -> next.add(claim(rule, current)));
        var writers = volume.writers();
        for (var claim : next) {
            boolean known = volume.claims().stream()
                    .map(Claim::claim)
                    .anyMatch(old -> old.workload().equals(claim.claim().workload())
                            && old.writers().equals(claim.claim().writers()));
            writers = known || claim.claim().writers().isEmpty()
                    ? writers
                    : claim.claim().writers();
        }
        return volume.edit().claims(next).writers(writers).build();
    }

    /** Returns the changed record, or nothing. A volume from before the rule keeps the writers that it has. */
    List<NamedVolume> advance(ClusterState state, NamedVolume volume, Instant now) {
        var next = applyTo(state, volume);
        if (next.writers().isEmpty() && wasShared(state, next)) {
            next = next.edit()
                    .writers(Optional.of(Writers.MANY))
                    .event(
                            now,
                            NamedVolume.Event.Kind.WARNING,
                            "Volume '%s' has several writers, so it now has 'writers: many'.".formatted(volume.name()))
                    .build();
        }
        return next.equals(volume) ? List.of() : List.of(next);
    }

    /** Only a definition from before the rule has a claim without a submission, and only its tasks name no writer. */
    private static boolean wasShared(ClusterState state, NamedVolume volume) {
        var claims = volume.claims().stream()
                .map(Claim::claim)
                .filter(claim -> claim.submission().isEmpty())
                .toList();
        return new VolumeWriters(false, claims, List.of()).isShared()
                || (VolumeFacts.mounts(state, volume)
                                .allMatch(mount -> mount.writer().isEmpty())
                        && new VolumeWriters(
                                        false, List.of(), rule(state, volume).tasks())
                                .isShared());
    }

    private Map<Workload, Declared> declared(ClusterState state, NamedVolume volume) {
        var found = new LinkedHashMap<Workload, Declared>();
        var stem = volume.name().substring(0, Math.max(0, volume.name().lastIndexOf('-')));
        Stream.of(volume.name(), stem)
                .flatMap(name -> byName.getOrDefault(new Name(volume.role(), name), Map.of()).entrySet().stream())
                .filter(entry -> entry.getValue().use().covers(volume.name())
                        && exists(state, entry.getKey().frameworkId()))
                .sorted(Comparator.comparingLong(entry -> entry.getValue().number()))
                .forEach(entry -> found.put(entry.getKey(), entry.getValue()));
        return found;
    }

    private static boolean exists(ClusterState state, FrameworkId frameworkId) {
        return state.decided().framework(frameworkId).isPresent();
    }

    private static Claim claim(VolumeWriters rule, Declared declared) {
        var claim = rule.renewed(declared.use().claim());
        return new Claim(
                declared.frameworkId(),
                declared.stored() ? claim : claim.with(claim.submission().or(() -> Optional.of(Submission.ALONE))));
    }

    /** Returns the rule for a volume, with the tasks that write to it now. Tasks that started as one group count once. */
    public static VolumeWriters rule(ClusterState state, NamedVolume volume) {
        var tasks = new LinkedHashMap<List<?>, VolumeWriter>();
        VolumeFacts.tasks(state, volume)
                .forEach(task -> task.info().volumes().stream()
                        .filter(mount -> !mount.readOnly() && mount.name().equals(volume.name()))
                        .map(mount -> writer(volume, task.key().frameworkId(), mount))
                        .forEach(writer -> tasks.put(
                                List.of(
                                        writer,
                                        task.info()
                                                .executor()
                                                .<Object>map(ExecutorInfo::executorId)
                                                .orElse(task.key())),
                                writer)));
        return new VolumeWriters(
                volume.writers().equals(Optional.of(Writers.MANY)),
                volume.claims().stream().map(Claim::claim).toList(),
                List.copyOf(tasks.values()));
    }

    /** A mount that names no writer belongs to the claim of its framework that has the same ID, if there is one. */
    static VolumeWriter writer(NamedVolume volume, FrameworkId frameworkId, VolumeMount mount) {
        return mount.writer()
                .orElseGet(() -> new VolumeWriter(
                        claimant(volume, frameworkId, mount.placement().workload()), ""));
    }

    /** Returns the framework and ID of each workload that claims or mounts a volume. */
    public static List<Map.Entry<FrameworkId, String>> workloads(ClusterState state, NamedVolume volume) {
        var byName = new LinkedHashMap<String, Map.Entry<FrameworkId, String>>();
        for (var claim : volume.claims()) {
            var name = claim.claim().workload();
            byName.put(name, Map.entry(claim.frameworkId(), name.substring(name.indexOf(':') + 1)));
        }
        var mounting = VolumeFacts.mounts(state, volume)
                .map(mount -> mount.placement().workload())
                .toList();
        for (var user : volume.users()) {
            var id = user.placement().workload();
            var name = claimant(volume, user.frameworkId(), id);
            if (byName.containsKey(name) || mounting.contains(id)) {
                byName.put(name, Map.entry(user.frameworkId(), id));
            }
        }
        return List.copyOf(byName.values());
    }

    private static String claimant(NamedVolume volume, FrameworkId frameworkId, String id) {
        var suffix = VolumeWriter.name("", id);
        return volume.claims().stream()
                .filter(claim -> claim.frameworkId().equals(frameworkId))
                .map(claim -> claim.claim().workload())
                .filter(name -> name.endsWith(suffix))
                .findFirst()
                .orElse(frameworkId.value() + suffix);
    }
}
