package io.moorage.master.usage;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Turn;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToMaster;
import java.util.HashMap;
import java.util.Map;

/**
 * The usage of one leadership. Allocation is integrated from launches and terminations instead of being sampled, so
 * short tasks count exactly. Times are epoch milliseconds and must not decrease. Not thread-safe.
 */
public final class UsageLedger {
    private final Map<UsageKey, Account> workloads = new HashMap<>();
    private final Map<AgentId, AgentAccount> agents = new HashMap<>();

    /** Starts with the tasks of the state. */
    public UsageLedger(ClusterState state, long now) {
        state.agents().forEach(agent -> reload(state, agent.id(), now));
    }

    /** Applies the next released turn. */
    public void follow(Turn turn, long now) {
        var state = turn.after();
        for (var change : turn.changes()) {
            switch (change) {
                case LiveChange.TasksLaunched launched -> {
                    var agent = agent(launched.agentId());
                    for (var task : launched.tasks()) {
                        hold(
                                state,
                                agent,
                                new TaskKey(launched.frameworkId(), task.taskId()),
                                launched.role(),
                                task,
                                now);
                    }
                }
                case LiveChange.TaskUpdated updated -> {
                    if (updated.latest().terminal()) {
                        agent(updated.agentId()).release(updated.task(), now);
                    }
                }
                case LiveChange.TaskForgotten forgotten ->
                    agent(forgotten.agentId()).release(forgotten.task(), now);
                case LiveChange.ExecutorAdded added -> hold(state, agent(added.agentId()), added.executor(), now);
                case LiveChange.ExecutorRemoved removed ->
                    agent(removed.agentId()).release(removed.executor(), now);
                case LiveChange.AgentConnected connected -> reload(state, connected.agentId(), now);
                case LiveChange.AgentRemoved removed -> reload(state, removed.agentId(), now);
                default -> {}
            }
        }
    }

    /** Applies an agent's measurements, ignoring tasks that are not on that agent. */
    public void measure(AgentId agentId, ToMaster.UsageReport report, long now) {
        if (report.interval().isPositive()) {
            agent(agentId)
                    .measure(
                            report.tasks(),
                            now + UsageTable.lifetime(report.interval()).toMillis(),
                            now);
        }
    }

    /** Returns the usage since the last call. Its cost depends on the workloads and agents, not on the tasks. */
    public UsageSums take(long now) {
        var sums = new UsageSums();
        agents.forEach((id, agent) -> sums.add(id.value(), agent.take(now)));
        workloads.forEach((key, account) -> sums.add(key, account.take(now)));
        agents.values().removeIf(AgentAccount::isEmpty);
        workloads.values().removeIf(Account::isEmpty);
        return sums;
    }

    private void reload(ClusterState state, AgentId id, long now) {
        var account = agent(id);
        var live = state.agent(id);
        account.reset(live.map(agent -> Quantities.of(agent.info().resources())).orElse(null), now);
        live.ifPresent(agent -> {
            agent.tasks().values().stream()
                    .filter(task -> !task.latest().terminal())
                    .forEach(task -> hold(state, account, task.key(), task.role(), task.info(), now));
            agent.executors().values().forEach(executor -> hold(state, account, executor, now));
        });
    }

    private void hold(ClusterState state, AgentAccount agent, TaskKey key, Role role, TaskInfo task, long now) {
        agent.hold(
                key, workload(UsageKey.of(state, key.frameworkId(), role, task)), Quantities.of(task.resources()), now);
    }

    private void hold(ClusterState state, AgentAccount agent, RunningExecutor executor, long now) {
        agent.hold(
                executor.key(),
                workload(UsageKey.of(state, executor)),
                Quantities.of(executor.info().resources()),
                now);
    }

    private Account workload(UsageKey key) {
        return workloads.computeIfAbsent(key, absent -> new Account());
    }

    private AgentAccount agent(AgentId id) {
        return agents.computeIfAbsent(id, absent -> new AgentAccount());
    }
}
