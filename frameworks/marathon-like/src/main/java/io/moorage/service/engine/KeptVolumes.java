package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.volume.DetachedVolume;
import io.moorage.workload.volume.DetachedVolume.Cause;
import io.moorage.workload.volume.DetachedVolumes;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import io.moorage.workload.volume.VolumeOwner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps the volumes of removed apps and pods, and gives them back after an undo or a restore. */
final class KeptVolumes implements VolumeOwner {
    private static final Pattern SLOT = Pattern.compile("[#_]([0-9]{1,9})$");

    private final ServiceState state;
    private final PersistentVolumes volumes;
    private final DetachedVolumes detached;

    KeptVolumes(ServiceState state) {
        this.state = state;
        volumes = state.volumes();
        detached = volumes.detached();
    }

    /** Detaches the volumes of an app that is removed in this version. Those that are to become named ones do so now. */
    void keep(Turn turn, AppId id, Instant version) {
        volumes.withPrefix(ResidentVolumes.prefix(id))
                .forEach(binding -> volumes.adoptions().begin(turn, binding));
        volumes.withPrefix(ResidentVolumes.prefix(id))
                .forEach(binding -> detached.keep(turn, binding.key(), Cause.REMOVED, version));
    }

    /** Gives a recreated app the volumes from the first removal after the earlier version. */
    void undoRemoval(App earlier) {
        var app = state.app(earlier.id()).orElseThrow().definition();
        var removed = detached.all().stream()
                .filter(kept -> app.resident()
                        && kept.cause() == Cause.REMOVED
                        && kept.key().startsWith(ResidentVolumes.prefix(app.id()))
                        && kept.since().isAfter(earlier.version()))
                .toList();
        var first = removed.stream().map(DetachedVolume::since).min(Comparator.naturalOrder());
        removed.stream()
                .filter(kept -> first.equals(Optional.of(kept.since())))
                .forEach(kept -> detached.attach(kept.id(), ResidentVolumes.request(app, kept.key())));
    }

    /** Gives the app the volumes that were restored to its name, or that it had after a restored backup was taken. */
    void adopt(AppDefinition app) {
        detached.adoptable().stream()
                .map(waiting -> key(app.id(), waiting))
                .distinct()
                .forEach(key -> detached.adopt(ResidentVolumes.request(app, key)));
    }

    /** Returns the instances that still run on volumes that were taken from the app. */
    List<Instance> withoutVolumes(AppId id) {
        var own = volumes.withPrefix(ResidentVolumes.prefix(id)).stream()
                .map(VolumeBinding::id)
                .collect(Collectors.toSet());
        return state.instances(id).stream()
                .filter(instance -> !instance.stopping()
                        && !instance.details().bindingId().map(own::contains).orElse(true))
                .toList();
    }

    @Override
    public Optional<String> workloadOf(String key) {
        return key.contains("#") ? Optional.of("/" + key.substring(0, key.lastIndexOf('#'))) : Optional.empty();
    }

    @Override
    public boolean exists(String workload) {
        return AppId.parse(workload)
                .filter(id -> state.app(id).isPresent() || state.quarantined(id))
                .isPresent();
    }

    @Override
    public void volumesChanged() {
        state.apps().stream()
                .filter(app -> app.definition().resident() || app.definition().indexed())
                .forEach(app -> state.touch(app.id()));
    }

    @Override
    public Optional<String> restore(Turn turn, String workload, List<DetachedVolume> kept) {
        var id = AppId.parse(workload.startsWith("/") ? workload : "/" + workload);
        if (id.isEmpty()) {
            return Optional.of("that is not a valid ID of a service.");
        }
        // Restoring marks each as used, so the one with the newest data comes last.
        var ordered = kept.stream()
                .sorted(Comparator.comparing(
                        this::binding, volumes.mostRecentFirst().reversed()))
                .toList();
        var app = state.app(id.get()).map(App::definition);
        if (app.isEmpty()) {
            assign(turn, id.get(), ordered);
            return Optional.empty();
        }
        var mismatch = mismatch(app.get(), ordered);
        if (mismatch.isEmpty()) {
            replace(turn, app.get(), ordered);
        }
        return mismatch;
    }

    private void assign(Turn turn, AppId id, List<DetachedVolume> kept) {
        var taken = new HashSet<String>();
        for (var one : kept) {
            var key = key(id, one);
            for (int slot = 0; !taken.add(key); slot++) {
                key = ResidentVolumes.prefix(id) + slot;
            }
            detached.assign(turn, one.id(), key);
        }
    }

    private Optional<String> mismatch(AppDefinition app, List<DetachedVolume> kept) {
        var role = binding(kept.getFirst()).role();
        if (!role.equals(app.roles().role())) {
            return Optional.of(
                    "it is not in role '%s', and volumes never change their role. Choose a service in that role."
                            .formatted(role.value()));
        }
        if (app.hasNamedVolumes()) {
            return Optional.of(
                    "it has named volumes. Restore to an ID that is not in use, and run the file with that ID.");
        }
        return kept.stream()
                .filter(one -> !app.resident() || !detached.suits(one.id(), ResidentVolumes.request(app, one.key())))
                .findFirst()
                .map(one -> "its persistent volumes must have exactly the paths %s."
                        .formatted(binding(one).volumes().stream()
                                .map(volume -> volume.containerPath())
                                .toList()));
    }

    /** Each restored volume replaces the one in its slot, and others make room until all are in use. Those are kept. */
    private void replace(Turn turn, AppDefinition app, List<DetachedVolume> kept) {
        var staying = new ArrayList<>(new ResidentVolumes(state, app).active());
        var keys = kept.stream().map(one -> key(app.id(), one)).collect(Collectors.toSet());
        keys.stream().sorted().forEach(key -> detached.keep(turn, key, Cause.REPLACED, turn.now()));
        staying.removeIf(binding -> keys.contains(binding.key()));
        while (!staying.isEmpty() && staying.size() + kept.size() > app.instances()) {
            detached.keep(turn, staying.removeLast().key(), Cause.REPLACED, turn.now());
        }
        for (var one : kept) {
            if (!detached.attach(one.id(), ResidentVolumes.request(app, key(app.id(), one)))) {
                detached.attach(one.id(), ResidentVolumes.request(app, ResidentVolumes.freeKey(volumes, app.id())));
            }
            volumes.prefer(one.id());
        }
    }

    private VolumeBinding binding(DetachedVolume kept) {
        return volumes.findById(kept.id()).orElseThrow();
    }

    /** Returns the app's key for the slot that the volumes had. */
    private static String key(AppId id, DetachedVolume kept) {
        var slot = SLOT.matcher(kept.key());
        return ResidentVolumes.prefix(id) + (slot.find() ? slot.group(1) : "0");
    }
}
