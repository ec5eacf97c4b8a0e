package io.moorage.engine;

import io.moorage.api.tenancy.LaunchPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * The engine's settings.
 *
 * @param agentReregisterTimeout how long an agent may take to return after a takeover before it is unreachable
 * @param agentAwayMax the same after its link was lost, from when it was last heard of
 * @param unreachableAgentAge how long an agent may be unreachable before it is taken for gone; Mesos' {@code registry_max_agent_age}
 * @param offerTimeout after which an unanswered offer is rescinded
 * @param allocation who is offered what
 * @param decisionsKept of each framework, for who asks what became of its offers lately
 * @param preemptAfter how long a role is starved before tasks of lower priority are ended for it; absent: none ever is
 * @param launchPolicy the limits on the tasks of each role
 * @param fairShareAfter how long a role waits below its fair share before tasks are preempted for it; absent: never
 */
public record EngineConfig(
        Duration agentReregisterTimeout,
        Duration agentAwayMax,
        Duration unreachableAgentAge,
        Duration offerTimeout,
        AllocationConfig allocation,
        int decisionsKept,
        Optional<Duration> preemptAfter,
        LaunchPolicy launchPolicy,
        Optional<Duration> fairShareAfter) {
    public static final int DECISIONS_KEPT = 20;

    public static final Duration UNREACHABLE_AGENT_AGE = Duration.ofDays(14);

    public static final EngineConfig DEFAULT = new EngineConfig(Duration.ofSeconds(75), Duration.ofSeconds(60));

    public EngineConfig(Duration agentAwayMax, Duration offerTimeout) {
        this(
                agentAwayMax,
                agentAwayMax,
                UNREACHABLE_AGENT_AGE,
                offerTimeout,
                AllocationConfig.DEFAULT,
                DECISIONS_KEPT,
                Optional.empty(),
                LaunchPolicy.NONE,
                Optional.empty());
    }

    public EngineConfig with(AllocationConfig other) {
        return new EngineConfig(
                agentReregisterTimeout,
                agentAwayMax,
                unreachableAgentAge,
                offerTimeout,
                other,
                decisionsKept,
                preemptAfter,
                launchPolicy,
                fairShareAfter);
    }

    /** The same, with agents that have so long to return after a takeover. */
    public EngineConfig awaiting(Duration agents) {
        return new EngineConfig(
                agents,
                agentAwayMax,
                unreachableAgentAge,
                offerTimeout,
                allocation,
                decisionsKept,
                preemptAfter,
                launchPolicy,
                fairShareAfter);
    }

    public EngineConfig preemptingAfter(Duration starved) {
        return new EngineConfig(
                agentReregisterTimeout,
                agentAwayMax,
                unreachableAgentAge,
                offerTimeout,
                allocation,
                decisionsKept,
                Optional.of(starved),
                launchPolicy,
                fairShareAfter);
    }

    public EngineConfig enforcing(LaunchPolicy policy) {
        return new EngineConfig(
                agentReregisterTimeout,
                agentAwayMax,
                unreachableAgentAge,
                offerTimeout,
                allocation,
                decisionsKept,
                preemptAfter,
                policy,
                fairShareAfter);
    }

    public EngineConfig sharingFairlyAfter(Duration waited) {
        return new EngineConfig(
                agentReregisterTimeout,
                agentAwayMax,
                unreachableAgentAge,
                offerTimeout,
                allocation,
                decisionsKept,
                preemptAfter,
                launchPolicy,
                Optional.of(waited));
    }
}
