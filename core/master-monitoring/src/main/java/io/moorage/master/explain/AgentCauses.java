package io.moorage.master.explain;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.workload.offer.AgentOffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains the agents that are out of service and that a workload depends on. */
final class AgentCauses {
    private final ClusterState state;
    private final AgentNames names;
    private final Map<String, AdmittedAgent> outOfService = new LinkedHashMap<>();

    AgentCauses(ClusterState state, AgentNames names) {
        this.state = state;
        this.names = names;
        state.decided().agents().values().stream()
                .filter(agent -> !connected(agent) || agent.withheld().isPresent())
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .forEach(agent -> outOfService.put(agent.id().value(), agent));
    }

    boolean outOfService(String agentId) {
        return outOfService.containsKey(agentId);
    }

    /** Explains an agent with a volume to which a waiting task must return. */
    Optional<Cause> ofVolume(String agentId) {
        return Optional.ofNullable(outOfService.get(agentId))
                .map(agent -> cause(
                        agent,
                        agent.gone()
                                ? ", and the persistent volume on it is lost"
                                : ", and a task must run there because of its persistent volume",
                        true));
    }

    /** Explains an agent with a task that the scheduler cannot reach. */
    Optional<Cause> ofTask(String agentId, boolean hasVolume) {
        return Optional.ofNullable(outOfService.get(agentId))
                .filter(agent -> !connected(agent) && !agent.gone())
                .map(agent -> cause(
                        agent,
                        hasVolume
                                ? ", and the task there cannot move because of its persistent volume"
                                : ", and the task there may still be running",
                        hasVolume));
    }

    /** Explains an agent that has turned off all its runtimes, as it does when its disk is full. */
    Optional<Cause> ofRuntimes(String agentId) {
        return Optional.of(agentId)
                .filter(id -> !id.isEmpty())
                .flatMap(id -> state.decided().agent(new AgentId(id)))
                .flatMap(agent -> state.live().agent(agent).stream()
                        .map(live -> live.info().runtimes())
                        .filter(runtimes -> runtimes.stream().noneMatch(RuntimeStatus::available))
                        .flatMap(List::stream)
                        .filter(runtime -> runtime.name().equals(RuntimeStatus.PROCESS)
                                && !runtime.warning().isEmpty())
                        .map(runtime -> new Cause(
                                Cause.Type.AGENT,
                                "Agent %s cannot start tasks.".formatted(names.label(agent)),
                                runtime.warning().replaceFirst(" Volume '.*", "")))
                        .findFirst());
    }

    /**
     * Explains the agents that could take a waiting task if they were in service.
     *
     * @param suits the planner's test for the workload's demands
     */
    Optional<Cause> ofCapacity(WaitingTasks waiting, Predicate<AgentInfo> suits) {
        if (outOfService.size() == state.decided().agents().size()
                && outOfService.values().stream().allMatch(AdmittedAgent::gone)) {
            return Optional.of(
                    new Cause(Cause.Type.AGENT, "The cluster has no agents.", "Start one with 'moor agent'."));
        }
        var suitable = outOfService.values().stream()
                .filter(agent -> !agent.gone() && matchesReport(agent, waiting))
                .filter(agent -> state.live()
                        .agent(agent)
                        .map(LiveAgent::info)
                        .map(suits::test)
                        .orElse(true))
                .toList();
        int others = suitable.size() - 1;
        return suitable.stream()
                .findFirst()
                .map(agent -> cause(
                        agent,
                        (others == 0
                                        ? ""
                                        : ", %d more %s out of service"
                                                .formatted(others, others == 1 ? "agent is" : "agents are"))
                                + ", and no other agent can take the task",
                        false,
                        false));
    }

    /**
     * Tests the size and constraints in the scheduler's report, which also covers schedulers without demand and absent agents. The
     * master does not store the attributes of an absent agent, so only its hostname can meet a constraint.
     */
    private boolean matchesReport(AdmittedAgent agent, WaitingTasks waiting) {
        var live = state.live().agent(agent);
        Resources free = live.map(known -> waiting.claim().withRevocable(false).usable(known.unused()))
                .orElseGet(agent::resources)
                .flattened();
        return waiting.task().entrySet().stream().allMatch(need -> free.thousandths(need.getKey()) >= need.getValue())
                && waiting.constraints().stream()
                        .allMatch(constraint -> constraint.holds(
                                constraint.attribute().equals(AgentOffer.HOSTNAME)
                                        ? Optional.of(agent.hostname())
                                        : live.flatMap(known -> attribute(known.info(), constraint.attribute()))));
    }

    private static Optional<String> attribute(AgentInfo agent, String name) {
        return switch (name) {
            case AgentOffer.REGION -> agent.domain().map(FaultDomain::region);
            case AgentOffer.ZONE -> agent.domain().map(FaultDomain::zone);
            default -> Optional.ofNullable(agent.attributes().get(name)).map(Object::toString);
        };
    }

    private Cause cause(AdmittedAgent agent, String consequence, boolean hasVolume) {
        return cause(agent, consequence, hasVolume, true);
    }

    /** Marking an agent gone helps only a task that is tied to it. */
    private Cause cause(AdmittedAgent agent, String consequence, boolean hasVolume, boolean tied) {
        var name = names.argument(agent);
        var giveUp = !tied
                ? ""
                : " If the host will not return, run 'moor mark-gone %s'%s."
                        .formatted(name, hasVolume ? "; the volume and its data are then lost" : "");
        String condition;
        String fix;
        if (agent.gone()) {
            condition = "was marked gone";
            fix = "Delete the task's data to start it elsewhere. For a service or pod, set 'onVolumeLoss: replace'.";
        } else if (agent.standing() == AdmittedAgent.Standing.DOWN) {
            condition = "is down for maintenance";
            fix = "Run 'moor maintenance up %s' and start the agent.".formatted(agent.hostname()) + giveUp;
        } else if (!connected(agent)) {
            condition = (agent.standing() == AdmittedAgent.Standing.UNREACHABLE ? "is unreachable" : "is disconnected")
                    + (agent.withheld().isPresent() ? " and " + order(agent) : "");
            fix = (agent.withheld().isPresent()
                            ? "Start the agent and run 'moor reactivate %s'.".formatted(name)
                            : "Start the agent, or check its network.")
                    + giveUp;
        } else {
            condition = "is " + order(agent);
            fix = "Run 'moor reactivate %s'%s.".formatted(name, agent.draining() ? " after the drain" : "") + giveUp;
        }
        return new Cause(Cause.Type.AGENT, "Agent %s %s%s.".formatted(names.label(agent), condition, consequence), fix);
    }

    private static String order(AdmittedAgent agent) {
        if (agent.drain().isEmpty()) {
            return "deactivated";
        }
        return agent.draining() ? "draining" : "drained";
    }

    private boolean connected(AdmittedAgent agent) {
        return state.live().agent(agent).filter(LiveAgent::connected).isPresent();
    }
}
