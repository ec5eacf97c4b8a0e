package io.moorage.master.taskindex;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.task.TaskPreparation;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.ResourceUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the tasks of one agent. States share the tasks of an agent until one of them changes, so a reader of the
 * whole cluster visits only the tasks of the agents that have changed since any other read. Thread-safe.
 */
public final class AgentTasks {
    private static final WeakMemo<Map<TaskKey, LiveTask>, AgentTasks> SUMMARIES = new WeakMemo<>(AgentTasks::new);

    private final List<Group> groups;
    private final List<LiveTask> preparing = new ArrayList<>();
    private final int[] byState = new int[TaskState.values().length];
    private volatile @Nullable List<ResourceUse> uses;

    /** The tasks of one framework in one role. */
    public record Group(FrameworkId frameworkId, Role role, List<LiveTask> tasks) {}

    @SuppressWarnings("EnumOrdinal") // The array lives only in memory.
    private AgentTasks(Map<TaskKey, LiveTask> tasks) {
        var byClaimant = new HashMap<Claimant, List<LiveTask>>();
        List<LiveTask> group = new ArrayList<>();
        for (var task : tasks.values()) {
            if (group.isEmpty() || !sameClaimant(group.getFirst(), task)) {
                group = byClaimant.computeIfAbsent(
                        new Claimant(task.key().frameworkId(), task.role()), absent -> new ArrayList<>());
            }
            group.add(task);
            byState[task.latest().ordinal()]++;
            if (task.latest() == TaskState.TASK_STARTING
                    && task.status().filter(TaskPreparation::isReport).isPresent()) {
                preparing.add(task);
            }
        }
        groups = byClaimant.entrySet().stream()
                .map(one -> new Group(one.getKey().frameworkId(), one.getKey().role(), List.copyOf(one.getValue())))
                .toList();
    }

    private static boolean sameClaimant(LiveTask one, LiveTask other) {
        return one.role().equals(other.role())
                && one.key().frameworkId().equals(other.key().frameworkId());
    }

    public static AgentTasks of(LiveAgent agent) {
        return SUMMARIES.get(agent.tasks());
    }

    /** Returns what {@link LiveAgent#uses} does, but with the plain amounts of each framework and role as one sum. */
    public static List<ResourceUse> uses(LiveAgent agent) {
        var ofTasks = of(agent).taskUses();
        return agent.executors().isEmpty()
                ? ofTasks
                : Stream.concat(
                                ofTasks.stream(),
                                agent.executors().values().stream().map(ResourceUse::of))
                        .toList();
    }

    /** Returns the part of {@link #uses} that is not the executors'. */
    public List<ResourceUse> taskUses() {
        var known = uses;
        if (known == null) {
            known = groups.stream()
                    .flatMap(group -> ResourceUse.summed(group.tasks()).stream())
                    .toList();
            uses = known;
        }
        return known;
    }

    public List<Group> groups() {
        return groups;
    }

    /** Returns the tasks whose status is a {@linkplain TaskPreparation report of their preparation}. */
    public Stream<LiveTask> preparing() {
        return preparing.stream();
    }

    @SuppressWarnings("EnumOrdinal") // The array lives only in memory.
    public int count(TaskState state) {
        return byState[state.ordinal()];
    }
}
