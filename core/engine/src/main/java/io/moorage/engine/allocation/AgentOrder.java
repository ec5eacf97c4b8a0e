package io.moorage.engine.allocation;

import io.moorage.engine.state.AgentPreference;
import io.moorage.engine.state.LiveAgent;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** The order in which agents are offered: owned ones by slot, then rented ones by {@link AgentPreference}. */
final class AgentOrder {
    private final Map<Integer, Rented> bySlot = new HashMap<>();
    private final BitSet rentedSlots = new BitSet();
    private final TreeSet<Rented> rented =
            new TreeSet<>(Comparator.comparing(Rented::preference).thenComparingInt(Rented::slot));

    private record Rented(int slot, AgentPreference preference) {}

    /** Follows a change of the agent or its tasks. */
    void update(LiveAgent agent) {
        remove(agent.slot());
        var preference = AgentPreference.of(agent);
        if (preference.tier() != AgentPreference.Tier.OWNED) {
            var entry = new Rented(agent.slot(), preference);
            bySlot.put(agent.slot(), entry);
            rentedSlots.set(agent.slot());
            rented.add(entry);
        }
    }

    void remove(int slot) {
        if (rentedSlots.get(slot)) {
            rentedSlots.clear(slot);
            rented.remove(bySlot.remove(slot));
        }
    }

    void forEach(BitSet slots, IntConsumer consumer) {
        for (int slot = slots.nextSetBit(0); slot >= 0; slot = slots.nextSetBit(slot + 1)) {
            if (!rentedSlots.get(slot)) {
                consumer.accept(slot);
            }
        }
        for (var agent : rented) {
            if (slots.get(agent.slot())) {
                consumer.accept(agent.slot());
            }
        }
    }
}
