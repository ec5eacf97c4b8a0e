package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.engine.command.Deadline;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.Decided;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The agents that are unreachable, the longest first, until they are too old; one that comes and goes is here once. */
final class UnreachableAgents {
    private final Duration age;
    private final Map<AgentId, Instant> since = new LinkedHashMap<>();

    UnreachableAgents(Duration age, Decided decided) {
        this.age = age;
        decided.agents().values().stream()
                .filter(agent -> agent.standing() == Standing.UNREACHABLE)
                .sorted(Comparator.comparing(AdmittedAgent::since).thenComparing(AdmittedAgent::slot))
                .forEach(agent -> add(agent.id(), agent.since()));
    }

    void add(AgentId agentId, Instant at) {
        remove(agentId);
        since.put(agentId, at);
    }

    void remove(AgentId agentId) {
        since.remove(agentId);
    }

    void move(UnaryOperator<Instant> change) {
        since.replaceAll((agentId, at) -> change.apply(at));
    }

    Optional<Instant> next() {
        return since.isEmpty()
                ? Optional.empty()
                : Optional.of(since.values().iterator().next().plus(age));
    }

    List<Deadline> due(Instant now) {
        var due = new ArrayList<Deadline>();
        for (var all = since.entrySet().iterator(); all.hasNext(); ) {
            var oldest = all.next();
            if (oldest.getValue().plus(age).isAfter(now)) {
                break;
            }
            due.add(new Deadline.UnreachableAge(oldest.getKey()));
            all.remove();
        }
        return due;
    }
}
