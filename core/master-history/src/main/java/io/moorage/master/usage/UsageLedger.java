package io.moorage.master.usage;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.turn.Turn;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToMaster;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.reclaim.Lending;
import java.util.HashMap;
import java.util.Map;

/**
 * The usage of one leadership. Allocation is integrated from launches and terminations instead of being sampled, so
 * short tasks count exactly. Times are epoch milliseconds and must not decrease. Not thread-safe.
 */
public final class UsageLedger {
    private final Map<UsageKey, Account> workloads = new HashMap<>();
    private final Map<AgentId, AgentAccount> agents = new HashMap<>();
    private final VolumeCharges volumes = new VolumeCharges(this::workload);

    /** Starts with the tasks of the state. */
    public UsageLedger(ClusterState state, long now) {
        state.agents().forEach(agent -> reload(state, agent.id(), now));
        state.decided().volumes().all().forEach(volume -> volumes.set(volume, now));
    }

    /** Applies the next released turn. */
    public void follow(Turn turn, long now) {
        var state = turn.after();
        for (var change : turn.changes()) {
            switch (change) {
                case LiveChange.TasksLaunched launched -> {
                    var id = launched.agentId();
                    for (var task : launched.tasks()) {
                        hold(state, id, new TaskKey(launched.frameworkId(), task.taskId()), launched.role(), task, now);
                    }
                    reclaim(state, id, now);
                }
                case LiveChange.TaskUpdated updated -> {
                    if (updated.latest().terminal()) {
                        release(state, updated.agentId(), updated.task(), now);
                    }
                }
                case LiveChange.TaskForgotten forgotten -> release(state, forgotten.agentId(), forgotten.task(), now);
                case LiveChange.ExecutorAdded added -> {
                    hold(state, added.agentId(), added.executor(), now);
                    reclaim(state, added.agentId(), now);
                }
                case LiveChange.ExecutorRemoved removed -> release(state, removed.agentId(), removed.executor(), now);
                case LiveChange.ReclaimEstimated estimated -> reclaim(state, estimated.agentId(), now);
                case LiveChange.AgentConnected connected -> reload(state, connected.agentId(), now);
                case LiveChange.AgentRemoved removed -> reload(state, removed.agentId(), now);
                case LiveChange.VolumeDiskReserved reserved ->
                    agent(reserved.agentId()).volumes(reserved.mib(), now);
                case DurableChange.VolumeSet set -> volumes.set(set.volume(), now);
                case DurableChange.VolumeForgotten forgotten -> volumes.remove(forgotten.volumeId(), now);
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
        var live = state.agent(id);
        agent(id)
                .reset(
                        live.map(agent -> Quantities.of(agent.info().resources()))
                                .orElse(null),
                        now);
        agent(id).volumes(live.map(LiveAgent::volumeDiskMib).orElse(0L), now);
        live.ifPresent(agent -> {
            agent.tasks().values().stream()
                    .filter(task -> !task.latest().terminal())
                    .forEach(task -> hold(state, id, task.key(), task.role(), task.info(), now));
            agent.executors().values().forEach(executor -> hold(state, id, executor, now));
        });
        reclaim(state, id, now);
    }

    private void hold(ClusterState state, AgentId id, TaskKey key, Role role, TaskInfo task, long now) {
        var account = workload(UsageKey.charged(state, key.frameworkId(), role, task));
        agent(id).hold(key, account, Quantities.of(task.resources()), lent(state, id, task.resources()), now);
    }

    private void hold(ClusterState state, AgentId id, RunningExecutor executor, long now) {
        var held = executor.info().resources();
        var account = workload(UsageKey.of(state, executor));
        agent(id).hold(executor.key(), account, Quantities.of(held), lent(state, id, held), now);
    }

    private static Quantities lent(ClusterState state, AgentId id, Resources held) {
        return held.anyRevocable()
                ? state.agent(id)
                        .map(agent -> Quantities.of(Lending.lent(agent, held)))
                        .orElse(Quantities.NONE)
                : Quantities.NONE;
    }

    private void release(ClusterState state, AgentId id, Record key, long now) {
        agent(id).release(key, now);
        reclaim(state, id, now);
    }

    private void reclaim(ClusterState state, AgentId id, long now) {
        var live = state.agent(id);
        var reclaimed = live.map(Lending::reclaimed).orElse(Resources.NONE);
        var inUse = reclaimed.intersect(live.map(Lending::lent).orElse(Resources.NONE));
        agent(id).reclaim(Quantities.of(reclaimed), Quantities.of(inUse), now);
    }

    private Account workload(UsageKey key) {
        return workloads.computeIfAbsent(key, absent -> new Account());
    }

    private AgentAccount agent(AgentId id) {
        return agents.computeIfAbsent(id, absent -> new AgentAccount());
    }
}
