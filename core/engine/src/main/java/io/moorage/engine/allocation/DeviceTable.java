package io.moorage.engine.allocation;

import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.Resources;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.demand.Shape;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The agents' devices and the sizes of the tasks on them, for snapshots. Only agents whose tasks have changed are counted again. */
final class DeviceTable {

    private final Map<Integer, Entry> bySlot = new HashMap<>();
    private final Map<Resources, Integer> counts = new LinkedHashMap<>();

    /** An agent that has devices. */
    record Entry(AgentInfo info, Devices devices, List<Resources> sizes) {}

    void refresh(AgentTable agents, ClusterState state) {
        agents.takeRecounted((slot, id) -> {
            Stream.ofNullable(bySlot.remove(slot))
                    .flatMap(entry -> entry.sizes().stream())
                    .forEach(size -> counts.computeIfPresent(size, (same, count) -> count == 1 ? null : count - 1));
            id.flatMap(state::agent)
                    .filter(agent -> Devices.anyOn(agent.info()))
                    .ifPresent(agent -> add(slot, agent));
        });
    }

    private void add(int slot, LiveAgent agent) {
        var devices = agent.devices();
        var sizes = agent.uses().stream()
                .map(use -> use.resources().scalars())
                .filter(size -> !Collections.disjoint(
                        size.byName().keySet(), devices.pools().keySet()))
                .toList();
        sizes.forEach(size -> counts.merge(size, 1, Integer::sum));
        bySlot.put(slot, new Entry(agent.info(), devices, sizes));
    }

    Optional<Entry> of(int slot) {
        return bySlot.isEmpty() ? Optional.empty() : Optional.ofNullable(bySlot.get(slot));
    }

    List<Shape> typical() {
        return counts.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getValue()))
                .limit(AllocationSnapshot.TYPICAL_MAX)
                .map(entry -> Shape.of(entry.getKey(), entry.getValue()))
                .toList();
    }
}
