package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.link.volume.NamedVolume;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The named volumes of a cluster. A role's map stays the same object until one of its volumes changes.
 *
 * @param byId includes destroyed volumes, unlike the other maps
 * @param byAgent by holder and by the target of a move, and then by ID
 */
public record NamedVolumes(
        PMap<String, NamedVolume> byId,
        PMap<Role, PMap<String, NamedVolume>> byRole,
        PMap<AgentId, PMap<String, NamedVolume>> byAgent) {
    public static final NamedVolumes NONE =
            new NamedVolumes(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    public Collection<NamedVolume> all() {
        return byId.values();
    }

    public Optional<NamedVolume> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Optional<NamedVolume> find(Role role, String name) {
        return Optional.ofNullable(of(role).get(name));
    }

    /** Returns a role's volumes by name. */
    public Map<String, NamedVolume> of(Role role) {
        return byRole.getOrDefault(role, HashTreePMap.empty());
    }

    /** Returns the volumes that an agent holds or receives. */
    public Collection<NamedVolume> on(AgentId agentId) {
        var found = byAgent.get(agentId);
        return found == null ? List.of() : found.values();
    }

    NamedVolumes with(NamedVolume volume) {
        var others = without(volume.id());
        var roles = others.byRole;
        var agents = others.byAgent;
        if (volume.destroyedAt().isEmpty()) {
            roles = update(roles, volume.role(), map -> map.plus(volume.name(), volume));
            for (var agent : agentsOf(volume)) {
                agents = update(agents, agent, map -> map.plus(volume.id(), volume));
            }
        }
        return new NamedVolumes(byId.plus(volume.id(), volume), roles, agents);
    }

    NamedVolumes without(String id) {
        var volume = byId.get(id);
        if (volume == null || volume.destroyedAt().isPresent()) {
            return new NamedVolumes(byId.minus(id), byRole, byAgent);
        }
        var agents = byAgent;
        for (var agent : agentsOf(volume)) {
            agents = update(agents, agent, map -> map.minus(id));
        }
        return new NamedVolumes(byId.minus(id), update(byRole, volume.role(), map -> map.minus(volume.name())), agents);
    }

    NamedVolumes filter(Predicate<Role> visible) {
        var kept = NONE;
        for (var volume : all()) {
            kept = visible.test(volume.role()) ? kept.with(volume) : kept;
        }
        return kept;
    }

    /** Returns the holder and the target of a move. */
    public static List<AgentId> agentsOf(NamedVolume volume) {
        return Stream.concat(volume.holder().stream(), volume.move().map(NamedVolume.Move::target).stream())
                .toList();
    }

    private static <K> PMap<K, PMap<String, NamedVolume>> update(
            PMap<K, PMap<String, NamedVolume>> index, K key, UnaryOperator<PMap<String, NamedVolume>> change) {
        var changed = change.apply(index.getOrDefault(key, HashTreePMap.empty()));
        return changed.isEmpty() ? index.minus(key) : index.plus(key, changed);
    }

    /** Returns whether an agent has the current data of a volume. */
    public boolean anyHeldBy(AgentId agentId) {
        return on(agentId).stream().anyMatch(volume -> volume.heldBy(agentId) && !volume.lost());
    }
}
