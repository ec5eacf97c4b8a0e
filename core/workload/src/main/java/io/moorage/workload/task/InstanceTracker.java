package io.moorage.workload.task;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.workload.LaunchedTask;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * An index of live tasks by ID, owner and agent, each in launch order. It grows with the number of tasks that the
 * caller launches.
 *
 * @param <G> the owner of a task, such as an app or a job
 */
@Experimental
public final class InstanceTracker<G, I extends LaunchedTask> {
    private final Function<I, G> owner;
    private final Map<TaskId, I> instances = new LinkedHashMap<>();
    private final Map<G, Map<TaskId, I>> byOwner = new HashMap<>();
    private final Map<AgentId, Map<TaskId, I>> byAgent = new HashMap<>();
    private final Map<TaskId, TaskId> firstOfGroup = new HashMap<>();

    public InstanceTracker(Function<I, G> owner) {
        this.owner = owner;
    }

    /** Adds or replaces an instance and returns the previous one. An instance's owner and agent must not change. */
    public Optional<I> put(I instance) {
        var members = instance.taskIds();
        for (int i = 1; i < members.size(); i++) {
            firstOfGroup.put(members.get(i), instance.taskId());
        }
        byOwner.computeIfAbsent(owner.apply(instance), absent -> new LinkedHashMap<>())
                .put(instance.taskId(), instance);
        byAgent.computeIfAbsent(instance.agentId(), absent -> new LinkedHashMap<>())
                .put(instance.taskId(), instance);
        return Optional.ofNullable(instances.put(instance.taskId(), instance));
    }

    public void remove(I instance) {
        instances.remove(instance.taskId());
        instance.taskIds().forEach(firstOfGroup::remove);
        remove(byOwner, owner.apply(instance), instance.taskId());
        remove(byAgent, instance.agentId(), instance.taskId());
    }

    private static <X, I> void remove(Map<X, Map<TaskId, I>> index, X key, TaskId taskId) {
        var siblings = index.getOrDefault(key, new HashMap<>());
        siblings.remove(taskId);
        if (siblings.isEmpty()) {
            index.remove(key);
        }
    }

    public Optional<I> find(TaskId taskId) {
        return Optional.ofNullable(instances.get(firstOfGroup.getOrDefault(taskId, taskId)));
    }

    public int size() {
        return instances.size();
    }

    /** Returns an unmodifiable view of all instances. */
    public Collection<I> all() {
        return Collections.unmodifiableCollection(instances.values());
    }

    /** Returns the number of the owner's instances. */
    public int count(G of) {
        return byOwner.getOrDefault(of, Map.of()).size();
    }

    /** Returns a copy of the owner's instances. */
    public List<I> of(G of) {
        return List.copyOf(byOwner.getOrDefault(of, Map.of()).values());
    }

    /** Returns an unmodifiable view of the owners that have instances. */
    public Set<G> owners() {
        return Collections.unmodifiableSet(byOwner.keySet());
    }

    /** Returns a copy of the instances on the agent. */
    public List<I> on(AgentId agentId) {
        return List.copyOf(byAgent.getOrDefault(agentId, Map.of()).values());
    }

    /** Returns an unmodifiable view of the agents that have instances. */
    public Set<AgentId> agents() {
        return Collections.unmodifiableSet(byAgent.keySet());
    }
}
