package io.moorage.master.reclaim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.engine.state.LiveAgent;
import io.moorage.workload.json.JsonText;
import java.util.Optional;

/**
 * The state of reclaim on one agent. Amounts are plain scalars.
 *
 * @param offReason why the agent reclaims nothing; empty if reclaim is on
 * @param revocableInUse what revocable tasks hold, on free or on reclaimed resources
 */
public record ReclaimStatus(Optional<String> offReason, Resources reclaimed, Resources revocableInUse) {
    public static ReclaimStatus of(LiveAgent agent) {
        return new ReclaimStatus(
                offReason(agent),
                Lending.reclaimed(agent),
                agent.used().revocable().scalars());
    }

    private static Optional<String> offReason(LiveAgent agent) {
        if (agent.info().resources().anyRevocable()) {
            return Optional.of("the agent is configured with its own revocable resources");
        }
        return agent.estimate().offReason();
    }

    public ObjectNode toJson() {
        var json = JsonText.object().put("enabled", offReason.isEmpty());
        offReason.ifPresent(reason -> json.put("reason", reason));
        write(reclaimed, json.putObject("reclaimed"));
        write(revocableInUse, json.putObject("revocableInUse"));
        return json;
    }

    private static void write(Resources scalars, ObjectNode json) {
        scalars.byName().keySet().forEach(name -> json.put(name, scalars.units(name)));
    }
}
