package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;

/** Finds the tasks of an agent for which the other agents lack the free resources. Only a scheduler knows their constraints. */
final class StrandedTasks {
    private StrandedTasks() {}

    static List<LiveTask> among(List<LiveTask> leaving, LiveAgent agent, ClusterState state) {
        var groups = new LinkedHashMap<TaskId, List<LiveTask>>();
        // An instance that runs on every agent is not replaced, and revocable tasks do not need free resources.
        leaving.stream()
                .filter(task -> !task.auxiliary() && !task.info().resources().anyRevocable())
                .forEach(task -> groups.computeIfAbsent(
                                task.info().group().stream()
                                        .findFirst()
                                        .orElse(task.key().taskId()),
                                first -> new ArrayList<>())
                        .add(task));
        var others = state.offerableAgents().stream()
                .filter(other -> !other.id().equals(agent.id()))
                .toList();
        var local = agent.info().resources().flattened().scalars();
        var taken = new HashMap<AgentId, Resources>();
        var stranded = new ArrayList<LiveTask>();
        for (var group : groups.values()) {
            // Cluster resources are no part of the question, because they move with the task.
            var need = Resources.sum(group.stream()
                            .map(task -> task.info().resources().flattened().scalars())
                            .toList())
                    .intersect(local);
            others.stream()
                    .filter(other -> other.unused()
                            .allocatableTo(group.getFirst().role())
                            .flattened()
                            .contains(need.plus(taken.getOrDefault(other.id(), Resources.NONE))))
                    .findFirst()
                    .ifPresentOrElse(
                            target -> taken.merge(target.id(), need, Resources::plus), () -> stranded.addAll(group));
        }
        return stranded;
    }
}
