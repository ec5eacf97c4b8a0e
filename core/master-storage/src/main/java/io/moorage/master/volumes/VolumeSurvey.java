package io.moorage.master.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.PluginId;
import io.moorage.api.WorkloadIds;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.workload.volume.VolumeInventory;
import io.moorage.workload.volume.VolumeNames;
import io.moorage.workload.volume.VolumeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The schedulers' bindings beside the agents' volumes. The state was read after the bindings, so a confirmed binding
 * without a volume has really lost it.
 */
public final class VolumeSurvey {
    /** Keeps the records that one inventory adds within a scheduler's batch. */
    private static final int FOUND_MAX = 500;

    private final ClusterState state;
    private final Map<String, PluginId> reporters;
    private final Map<String, Binding> bindings = new TreeMap<>();
    private final List<PluginId> unavailable;
    private final List<AgentVolume> volumes;
    private final Map<String, List<AgentVolume>> byBinding;

    /** One binding, as {@code VolumeRoutes} lists it. */
    record Binding(PluginId plugin, JsonNode json) {
        String text(String field) {
            return json.path(field).asText();
        }

        boolean is(String field) {
            return json.path(field).asBoolean();
        }
    }

    /** @param reporters the plugins that listed their bindings, by the name of their framework */
    VolumeSurvey(
            ClusterState state, Map<String, PluginId> reporters, List<Binding> bindings, List<PluginId> unavailable) {
        this.state = state;
        this.reporters = Map.copyOf(reporters);
        this.unavailable = List.copyOf(unavailable);
        bindings.forEach(binding -> this.bindings.put(binding.text("id"), binding));
        volumes = AgentVolume.all(state);
        byBinding = volumes.stream()
                .filter(volume -> volume.bindingId().isPresent())
                .sorted(Comparator.comparingInt(
                                (AgentVolume volume) -> volume.id().length())
                        .thenComparing(AgentVolume::id))
                .collect(Collectors.groupingBy(
                        volume -> volume.bindingId().orElseThrow(), TreeMap::new, Collectors.toList()));
    }

    /** Returns the plugins that have volumes but did not list them. */
    public List<PluginId> unavailable() {
        return unavailable;
    }

    public List<VolumeRow> rows() {
        return volumes.stream().map(volume -> new VolumeRow(this, volume)).toList();
    }

    public ClusterState state() {
        return state;
    }

    Map<String, List<AgentVolume>> byBinding() {
        return byBinding;
    }

    /** A volume in another role or on another agent only imitates the ID. */
    Optional<Binding> binding(AgentVolume volume) {
        return volume.bindingId()
                .map(bindings::get)
                .filter(binding -> binding.text("role").equals(volume.role().value())
                        && binding.text("agentId").equals(volume.agent().id().value()));
    }

    /** Returns the plugin that has, or ought to have, the volume's binding. */
    Optional<PluginId> plugin(AgentVolume volume) {
        return binding(volume)
                .map(Binding::plugin)
                .or(() -> volume.bindingId()
                        .flatMap(id -> volume.framework(state))
                        .map(reporters::get));
    }

    /** Returns the bindings whose volumes were destroyed without their scheduler's knowledge. */
    List<Binding> missing() {
        return bindings.values().stream()
                .filter(binding -> binding.is("confirmed")
                        && !byBinding.containsKey(binding.text("id"))
                        && state.decided()
                                .agent(new AgentId(binding.text("agentId")))
                                .filter(agent -> !agent.gone())
                                .isPresent())
                .toList();
    }

    /** Returns whether a volume is unknown to the schedulers or, after a restore, was taken out of retention. */
    boolean isFound(AgentVolume volume, boolean restoring) {
        return binding(volume)
                .map(binding -> restoring && volume.active() && !binding.is("attached") && binding.is("released"))
                .orElse(true);
    }

    /** Returns the workload in the volume's role from whose name its key was made. */
    static Optional<WorkloadRow> workload(AgentVolume volume, List<WorkloadRow> workloads) {
        var key = volume.key();
        return workloads.stream()
                .filter(row -> row.role().equals(volume.role()))
                .filter(row -> {
                    var name = row.id().replaceFirst("^/", "");
                    var stem = VolumeNames.stem(name) + "_";
                    return row.id().startsWith("/")
                            ? key.startsWith(name + "#") || key.matches(stem + "[0-9]+")
                            : key.startsWith(WorkloadIds.flat(name) + "/") || key.matches(stem + "[^_]+-[0-9]+");
                })
                .findFirst();
    }

    /**
     * Returns what each plugin must be told.
     *
     * @param fallback finds the plugin of a volume that has no labels, because its disk was already reserved
     */
    Map<PluginId, List<VolumeInventory>> inventories(
            boolean restoring, Function<AgentVolume, Optional<PluginId>> fallback) {
        var found = new HashMap<PluginId, List<VolumeInventory.Found>>();
        byBinding.values().stream()
                .filter(parts -> isFound(parts.getFirst(), restoring) && wellFormed(parts))
                .sorted(Comparator.comparing(parts -> parts.getFirst().key()))
                .forEach(parts -> plugin(parts.getFirst())
                        .or(() -> fallback.apply(parts.getFirst()))
                        .ifPresent(plugin -> found.computeIfAbsent(plugin, absent -> new ArrayList<>())
                                .add(found(parts))));
        var active = volumes.stream()
                .filter(AgentVolume::active)
                .flatMap(volume -> volume.bindingId().stream())
                .collect(Collectors.toSet());
        var all = new HashMap<PluginId, List<VolumeInventory>>();
        for (var plugin : reporters.values()) {
            var missing = missing().stream()
                    .filter(binding -> binding.plugin().equals(plugin))
                    .map(binding -> binding.text("id"))
                    .collect(Collectors.toSet());
            var own = found.getOrDefault(plugin, List.of());
            if (restoring || !own.isEmpty() || !missing.isEmpty()) {
                all.put(plugin, split(restoring, missing, active, own));
            }
        }
        return all;
    }

    private List<VolumeInventory> split(
            boolean restoring, Set<String> missing, Set<String> active, List<VolumeInventory.Found> found) {
        var parts = new ArrayList<VolumeInventory>();
        for (int from = 0; from == 0 || from < found.size(); from += FOUND_MAX) {
            int to = Math.min(found.size(), from + FOUND_MAX);
            parts.add(new VolumeInventory(
                    restoring, to == found.size() && complete(state), missing, active, found.subList(from, to)));
        }
        return parts;
    }

    /** Returns false if an absent agent may have volumes that the registry lacks. */
    static boolean complete(ClusterState state) {
        return state.live()
                        .epoch()
                        .flatMap(epoch -> ClusterLineage.restoredAt(epoch.clusterId()))
                        .isEmpty()
                || state.decided().agents().values().stream()
                        .allMatch(agent -> agent.gone()
                                || state.agent(agent.id())
                                        .filter(LiveAgent::connected)
                                        .isPresent());
    }

    /** Any framework can create volumes with IDs that look like the library's. */
    private static boolean wellFormed(List<AgentVolume> parts) {
        var first = parts.getFirst();
        return parts.stream()
                .allMatch(part -> part.role().equals(first.role())
                        && part.agent().id().equals(first.agent().id())
                        && !part.path().isBlank()
                        && !List.of(part.path().split("/", -1)).contains(".."));
    }

    private static VolumeInventory.Found found(List<AgentVolume> parts) {
        var first = parts.getFirst();
        return new VolumeInventory.Found(
                first.bindingId().orElseThrow(),
                first.key(),
                first.role(),
                first.agent().id(),
                first.agent().hostname(),
                first.createdMillis(),
                parts.stream()
                        .map(part -> new VolumeSpec(part.path(), (int) Math.ceil(part.sizeMib())))
                        .toList());
    }
}
