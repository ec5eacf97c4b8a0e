package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a trial placement.
 *
 * @param placed the members that fit, in the order in which they took their resources
 * @param unplaced the first member that did not fit
 * @param cause the rejection by the agent that came closest to fitting that member
 */
record GangPlan(List<Assignment> placed, Optional<Member> unplaced, String cause) {
    boolean complete() {
        return unplaced.isEmpty();
    }

    Stream<AgentId> agents() {
        return placed.stream().map(Assignment::agentId);
    }
}
