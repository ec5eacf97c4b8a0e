package io.moorage.workload.volume;

import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.volume.DetachedVolume.Cause;
import io.moorage.workload.volume.VolumeBinding.State;
import io.moorage.workload.volume.VolumeInventory.Found;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Corrects the bindings from an inventory, after a backup was restored or an operator destroyed a volume. It deletes no
 * data: of two volumes for one instance, the outdated one stays without an owner.
 */
final class BindingRepair {
    private final Bindings bindings;
    private final DetachedVolumes detached;
    private final Turn turn;
    private final VolumeInventory inventory;
    private final Set<String> chosen = new HashSet<>();

    BindingRepair(PersistentVolumes volumes, Turn turn, VolumeInventory inventory) {
        bindings = volumes.bindings();
        detached = volumes.detached();
        this.turn = turn;
        this.inventory = inventory;
    }

    void run() {
        if (inventory.restoring()) {
            detached.restartRetention(turn);
            // The backup does not know which instances were stopped since.
            var attached = List.copyOf(bindings.byKey().values());
            attached.stream().filter(binding -> !active(binding.id())).forEach(bindings::release);
            attached.stream().map(VolumeBinding::id).filter(this::active).forEach(bindings::markUsed);
        }
        inventory.found().stream()
                .filter(this::isNews)
                .sorted(Comparator.comparing((Found found) -> active(found.id()))
                        .thenComparingLong(Found::createdMillis)
                        .reversed())
                .toList()
                .forEach(this::add);
        inventory.missing().stream()
                .sorted()
                .flatMap(id -> bindings.byId(id).stream())
                .filter(binding -> inventory.complete() || !bindings.isAttached(binding))
                .forEach(bindings::remove);
    }

    /** A volume that the backup had as kept, but that is active, was given to an instance since. */
    private boolean isNews(Found found) {
        return bindings.byId(found.id())
                .map(known -> inventory.restoring()
                        && active(found.id())
                        && known.role().equals(found.role())
                        && known.agentId().equals(found.agentId())
                        && known.state() == State.KEPT
                        && detached.find(found.id()).isPresent())
                .orElse(true);
    }

    private void add(Found found) {
        var rival = Optional.ofNullable(bindings.byKey().get(found.key()))
                .or(() -> bindings.byKey().values().stream()
                        .filter(known -> VolumeNames.matches(found.key(), known.key()))
                        .findFirst())
                .filter(known -> known.role().equals(found.role()));
        boolean first = detached.adoptable().stream()
                .noneMatch(other -> other.key().equals(found.key())
                        && bindings.byId(other.id()).orElseThrow().role().equals(found.role()));
        var binding = new VolumeBinding(
                found.id(),
                found.key(),
                found.role(),
                found.agentId(),
                Map.of(AgentOffer.HOSTNAME, found.host()),
                found.volumes(),
                State.RELEASING);
        bindings.addFound(binding, unowned(binding, rival.isEmpty() && first));
        if (active(found.id())) {
            bindings.markUsed(found.id());
        }
        rival.filter(old -> succeeds(found, old)).ifPresent(old -> {
            bindings.detach(old, unowned(old, false));
            bindings.attach(found.id(), old.key(), old.volumes());
            bindings.markUsed(found.id());
            chosen.add(found.id());
        });
    }

    /** A volume that the backup lacks is newer than the backup's, and so is current unless only the older is active. */
    private boolean succeeds(Found found, VolumeBinding old) {
        if (chosen.contains(old.id())
                || !DetachedVolumes.paths(old.volumes()).equals(DetachedVolumes.paths(found.volumes()))) {
            return false;
        }
        return inventory.missing().contains(old.id())
                || (inventory.restoring()
                        && (!active(old.id())
                                || (active(found.id()) && found.key().equals(old.key()))));
    }

    private boolean active(String id) {
        return inventory.active().contains(id);
    }

    private DetachedVolume unowned(VolumeBinding binding, boolean adoptable) {
        return new DetachedVolume(binding.id(), binding.key(), Cause.FOUND, turn.now(), Optional.empty(), adoptable);
    }
}
