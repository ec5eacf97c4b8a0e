package io.moorage.engine.effect;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.Offer;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.OfferedDevices;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds devices to the offers of one event, and removes the shares from those of a framework that does not check devices. */
final class OfferDevices {
    private final ClusterState state;
    private final List<UnrenderedOffers.Column> cycle;
    private @Nullable Map<AgentId, List<MadeOffer>> byAgent;

    /** @param cycle the new offers of all frameworks, which the state does not have yet */
    OfferDevices(ClusterState state, List<UnrenderedOffers.Column> cycle) {
        this.state = state;
        this.cycle = cycle;
    }

    Offer add(Offer offer) {
        var agent = state.agent(offer.agentId()).orElseThrow();
        if (!Devices.anyOn(agent.info())) {
            return offer;
        }
        var claimant = new Claimant(offer.frameworkId(), offer.role());
        Supplier<List<MadeOffer>> all = () -> offersOf(agent.id());
        // A scheduler may combine its offers, so the devices are those for all of them.
        var devices = OfferedDevices.of(
                state, agent, claimant, other -> other.frameworkId().equals(offer.frameworkId()), all);
        var resources = OfferedDevices.checkedBy(state, offer.frameworkId())
                ? offer.resources()
                : OfferedDevices.of(state, agent, claimant, other -> other.id().equals(offer.id()), all)
                        .whole(offer.resources());
        return offer.with(resources, devices);
    }

    private List<MadeOffer> offersOf(AgentId id) {
        if (byAgent == null) {
            var outstanding = state.live().offers();
            var all = new ArrayList<>(outstanding.all());
            for (var column : cycle) {
                var offers = column.offers();
                var holder = offers.claimant();
                for (int row = 0; row < offers.size(); row++) {
                    all.add(new MadeOffer(
                            outstanding.idOf(column.firstNumber() + row),
                            holder.frameworkId(),
                            offers.agents().get(row),
                            holder.role(),
                            offers.resources().get(row),
                            Instant.EPOCH,
                            List.of()));
                }
            }
            byAgent = all.stream().collect(Collectors.groupingBy(MadeOffer::agentId));
        }
        return byAgent.getOrDefault(id, List.of());
    }
}
