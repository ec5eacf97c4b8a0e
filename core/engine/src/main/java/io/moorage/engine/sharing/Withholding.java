package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.state.Holdings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns holds into the amounts that each agent keeps out of ordinary offers. These grow as awaited tasks end.
 *
 * <p>If a killed task never stops, the other resources that are held for the waiting work stay idle.
 */
final class Withholding {
    private Map<AgentId, List<Hold>> planned = Map.of();
    private final Map<AgentId, Resources> current = new HashMap<>();
    private final Set<AgentId> changed = new LinkedHashSet<>();
    private Set<Role> paused = Set.of();

    /** Replaces the planner's holds, and the roles that get no ordinary offers. */
    void plan(Result.Draft draft, List<Hold> holds, Set<Role> pausedRoles) {
        changed.addAll(planned.keySet());
        planned = holds.stream().collect(Collectors.groupingBy(Hold::agentId, LinkedHashMap::new, Collectors.toList()));
        changed.addAll(planned.keySet());
        if (!paused.equals(pausedRoles)) {
            paused = Set.copyOf(pausedRoles);
            draft.change(new LiveChange.RolesPaused(
                    paused.stream().sorted(Role.BY_TREE).toList()));
        }
    }

    boolean anyPlanned() {
        return !planned.isEmpty();
    }

    Stream<Hold> planned() {
        return planned.values().stream().flatMap(List::stream);
    }

    void tasksChanged(AgentId agentId) {
        if (planned.containsKey(agentId)) {
            changed.add(agentId);
        }
    }

    void recount(AgentId agentId) {
        changed.add(agentId);
    }

    /** The allocation index forgets a removed agent's amounts. */
    void agentRemoved(AgentId agentId) {
        current.remove(agentId);
    }

    Resources withheld(AgentId agentId) {
        return current.getOrDefault(agentId, Resources.NONE);
    }

    boolean anyChanged() {
        return !changed.isEmpty();
    }

    void settle(View view, Result.Draft draft, Function<AgentId, Resources> forReplacements) {
        for (var agentId : changed) {
            if (view.agent(agentId).isEmpty()) {
                continue;
            }
            var amounts = forReplacements.apply(agentId);
            for (var hold : planned.getOrDefault(agentId, List.of())) {
                amounts = amounts.plus(hold.resources().minusUpTo(stillRunning(view, hold)));
            }
            if (!amounts.equals(withheld(agentId))) {
                draft.change(new LiveChange.ResourcesWithheld(agentId, amounts));
                if (amounts.isEmpty()) {
                    current.remove(agentId);
                } else {
                    current.put(agentId, amounts);
                }
            }
        }
        changed.clear();
    }

    private static Resources stillRunning(View view, Hold hold) {
        var tasks = view.agent(hold.agentId()).orElseThrow().tasks();
        var running = new ArrayList<Resources>();
        for (var key : hold.awaited()) {
            var task = tasks.get(key);
            if (task != null && !task.latest().terminal()) {
                running.add(Holdings.counted(task.info().resources()).scalars());
            }
        }
        return Resources.sum(running);
    }
}
