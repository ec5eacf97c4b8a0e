package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.service.engine.rules.ResidentRules;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.volume.Adoptions;
import io.moorage.workload.volume.DetachedVolume;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import io.moorage.workload.volume.VolumeNames;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns the persistent volumes of a service in the format {@code moorage: 1} into its own named volumes. They come from release 0.5, or
 * from an app that the service took over. No task stops for this: a volume gets its name at once, which keeps any successor waiting,
 * and is adopted when its task has terminated.
 */
record VolumeMigration(ServiceState state, Turn turn) {
    /** Proceeds with the volumes of one service, and returns for how many instances it has stored records. */
    int review(AppDefinition app) {
        if (app.resident()) {
            return 0;
        }
        int assigned = assign(app);
        var attached = attached(app.id());
        if (!attached.isEmpty()) {
            var used = users(app.id()).keySet();
            attached.stream()
                    .filter(binding -> !used.contains(binding.id()))
                    .forEach(binding -> adoptions().begin(turn, binding));
        }
        if (app.startsEmptyAfterLoss()) {
            adoptions().abandonLost(app.id().value(), name -> true);
        }
        return assigned;
    }

    /** Gives names to the volumes that belong to the service or wait for it. Those in use get the first indexes. */
    int assign(AppDefinition app) {
        if (app.ownMounts().isEmpty()) {
            return 0;
        }
        var attached = attached(app.id());
        var unnamed = suitable(app, Stream.concat(attached.stream(), bindings(restored(app.id()))));
        if (unnamed.isEmpty()) {
            return 0;
        }
        var users = users(app.id());
        var ordered = unnamed.stream()
                .sorted(Comparator.comparing((VolumeBinding binding) -> Optional.ofNullable(users.get(binding.id()))
                                .map(Instance::stopping)
                                .orElse(true))
                        .thenComparing(state.volumes().mostRecentFirst()))
                .toList();
        // Volumes that turn up later must not displace those that the service has by then.
        name(app, ordered, users, ordered.stream().noneMatch(attached::contains));
        // For PreviousRelease: its master would read the short form as persistent volumes, and create empty ones.
        state.put(state.app(app.id()).orElseThrow());
        return ordered.size();
    }

    /** Adopts the volumes that were restored to the ID, or else those of its last removal. Call it while no such service exists. */
    void claimKept(AppDefinition app) {
        var restored = restored(app.id()).toList();
        var removed = removed().filter(kept -> isOf(app.id(), kept)).toList();
        var last = removed.stream().map(DetachedVolume::since).max(Comparator.naturalOrder());
        var chosen = restored.isEmpty()
                ? removed.stream().filter(kept -> last.equals(Optional.of(kept.since())))
                : restored.stream();
        name(app, suitable(app, bindings(chosen).sorted(state.volumes().mostRecentFirst())), Map.of(), false);
    }

    /** Returns whether the service's own volumes are not in {@code *} but in {@code stateful}, where persistent volumes are. */
    boolean hasDataInStatefulRole(AppDefinition app) {
        if (app.ownMounts().isEmpty()) {
            return false;
        }
        var role = PersistentVolumes.DEFAULT_ROLE;
        var names = app.ownMounts().stream()
                .flatMap(mount -> IntStream.range(0, Math.clamp(app.instances(), 1, ResidentRules.INSTANCES_MAX))
                        .mapToObj(index -> mount.forInstance(index).name()))
                .toList();
        if (names.stream()
                .anyMatch(name -> turn.volumes().find(Role.DEFAULT, name).isPresent())) {
            return false;
        }
        var awaited = adoptions().withData(role);
        var kept = Stream.concat(restored(app.id()), removed().filter(one -> isOf(app.id(), one)));
        return bindings(kept).anyMatch(binding -> binding.role().equals(role))
                || names.stream()
                        .anyMatch(name -> awaited.contains(name)
                                || turn.volumes().find(role, name).isPresent());
    }

    /** Saves the volumes of removed services from expiring, as far as their last definitions are known. */
    void claimAllKept() {
        var owner = new KeptVolumes(state);
        removed()
                .collect(Collectors.toMap(
                        kept -> owner.workloadOf(kept.key()).orElse(""),
                        DetachedVolume::since,
                        (one, other) -> one.isAfter(other) ? one : other,
                        TreeMap::new))
                .forEach((id, at) ->
                        removedAt(id, at).filter(app -> !owner.exists(id)).ifPresent(this::claimKept));
    }

    /** Returns a sentence for the user while instances still run on persistent volumes. */
    static Optional<String> note(ServiceState state, App app) {
        return Optional.of(
                        "An instance still has a persistent volume, without snapshots. It becomes a named volume when the instance next stops. To do that now, run 'moor volume adopt %s'."
                                .formatted(app.id()))
                .filter(any -> !app.definition().resident()
                        && !state.volumes()
                                .withPrefix(ResidentVolumes.prefix(app.id()))
                                .isEmpty());
    }

    private void name(
            AppDefinition app, List<VolumeBinding> bindings, Map<String, Instance> users, boolean additional) {
        if (bindings.isEmpty()) {
            return;
        }
        var role = app.roles().role();
        var awaited = adoptions().withData(role);
        var free = IntStream.iterate(0, index -> index + 1)
                .filter(index -> app.ownMounts().stream()
                        .map(mount -> mount.forInstance(index).name())
                        .noneMatch(name -> awaited.contains(name)
                                || (additional
                                        && turn.volumes().find(role, name).isPresent())))
                .iterator();
        var settings = app.ownMounts().stream()
                .flatMap(mount -> mount.settings().stream())
                .findFirst()
                .orElseThrow();
        for (var binding : bindings) {
            int index = free.nextInt();
            var names = binding.volumes().stream()
                    .map(volume -> app.ownMount(volume.containerPath()).orElseThrow())
                    .map(mount -> mount.forInstance(index))
                    .map(NamedMount::name)
                    .toList();
            adoptions().schedule(turn, app.id().value(), binding, names, settings);
            Optional.ofNullable(users.get(binding.id())).ifPresent(user -> state.put(user.withIndex(index, app)));
        }
    }

    private List<VolumeBinding> suitable(AppDefinition app, Stream<VolumeBinding> bindings) {
        return bindings.filter(binding -> !adoptions().includes(binding)
                        && binding.role().equals(app.roles().role())
                        && binding.volumes().stream()
                                .allMatch(volume ->
                                        app.ownMount(volume.containerPath()).isPresent()))
                .toList();
    }

    private Optional<AppDefinition> removedAt(String id, Instant version) {
        return state.changes().at(version).stream()
                .filter(entry -> entry.path().equals(id))
                .findFirst()
                .flatMap(entry -> state.changes().readableBefore(entry, StateCodec::readApp))
                .map(App::definition);
    }

    /** A volume that was found without its labels has only the stem of its key. */
    private static boolean isOf(AppId id, DetachedVolume kept) {
        var prefix = ResidentVolumes.prefix(id);
        var stem = kept.key().replaceFirst("[0-9]+$", "");
        return stem.equals(prefix) || stem.equals(VolumeNames.stem(prefix));
    }

    private Stream<DetachedVolume> restored(AppId id) {
        return state.volumes().detached().adoptable().stream().filter(kept -> isOf(id, kept));
    }

    private Stream<DetachedVolume> removed() {
        return state.volumes().detached().all().stream().filter(kept -> kept.cause() == DetachedVolume.Cause.REMOVED);
    }

    private Stream<VolumeBinding> bindings(Stream<DetachedVolume> kept) {
        return kept.flatMap(one -> state.volumes().findById(one.id()).stream());
    }

    private List<VolumeBinding> attached(AppId id) {
        return state.volumes().withPrefix(ResidentVolumes.prefix(id));
    }

    /** Returns the instances that run on persistent volumes, by the ID of their binding. */
    private Map<String, Instance> users(AppId id) {
        return state.instances(id).stream()
                .filter(instance -> instance.details().bindingId().isPresent())
                .collect(Collectors.toMap(
                        instance -> instance.details().bindingId().orElseThrow(),
                        instance -> instance,
                        (earlier, later) -> later));
    }

    private Adoptions adoptions() {
        return state.volumes().adoptions();
    }
}
