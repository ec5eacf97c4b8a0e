package io.moorage.service.engine.rebalance;

import io.moorage.api.AgentId;
import io.moorage.service.engine.stored.Instance;
import java.util.List;

/** What happens to those instances of an app that would be better placed elsewhere. Each move assumes the earlier ones. */
public record MovePlan(List<Move> moves, List<Stay> stays) {
    /** An instance and the agent of its replacement. */
    public record Move(Instance instance, AgentId agentId, String host, Reason reason) {}

    /** An instance that cannot move. */
    public record Stay(Instance instance, Reason reason) {}

    /** Why an instance moves or stays. The code is part of the API. */
    public record Reason(String code, String message) {}
}
