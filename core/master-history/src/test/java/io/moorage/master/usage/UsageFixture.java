package io.moorage.master.usage;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.Turn;
import io.moorage.link.Capabilities;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Builds the turns of a cluster with the batch plugin, and rows of stored usage. */
public final class UsageFixture {
    public static final long MIDNIGHT = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
    public static final AgentId AGENT = new AgentId("a");
    static final FrameworkId FRAMEWORK = new FrameworkId("f");

    private ClusterState state = ClusterAppliers.begin(Decided.EMPTY);

    public UsageFixture() {
        var epoch = new Epoch(new ClusterId("cluster"), 1);
        var info = new FrameworkInfo("batch", "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(), "", "");
        turn(
                new LiveChange.EpochStarted(epoch, Map.of()),
                new DurableChange.FrameworkSubscribed(FRAMEWORK, info, Optional.of(new PluginId("batch"))),
                new LiveChange.FrameworkConnected(FRAMEWORK, info, new Incarnation(epoch, 1)),
                new DurableChange.AgentAdmitted(AGENT, 0, "host", Instant.EPOCH, Resources.NONE, Optional.empty()));
        connect(List.of());
    }

    public static UsageKey key(String role, String workload) {
        return new UsageKey(new UsageOwner(role, "", List.of(new Role(role))), "batch", workload, "");
    }

    /** Returns one task with constant use, of which the given seconds were measured. */
    public static Usage usage(Quantities size, double seconds, Quantities used, double measured) {
        return new Usage(
                size.times(seconds), size.times(measured), used.times(measured), seconds, measured, used, size);
    }

    public Turn turn(Change... changes) {
        for (var change : changes) {
            state = ClusterAppliers.apply(state, change);
        }
        return new Turn(1, List.of(changes), List.of(), state);
    }

    public Turn launch(String id, String job, Resources size) {
        var task = TaskInfo.process(new TaskId(id), job, AGENT, size, CommandInfo.shell("true", Map.of()));
        return turn(new LiveChange.TasksLaunched(FRAMEWORK, Role.DEFAULT, AGENT, List.of(task), size));
    }

    Turn finish(String id) {
        return turn(new LiveChange.TaskUpdated(task(id), AGENT, TaskState.TASK_FINISHED, Optional.empty()));
    }

    Turn connect(List<ToMaster.ReportedTask> tasks) {
        var info = new AgentInfo(
                "host",
                "127.0.0.1",
                1,
                Resources.of(8, 8192, 0),
                new TreeMap<>(),
                "test",
                Optional.empty(),
                Capabilities.AGENT);
        return turn(new LiveChange.AgentConnected(AGENT, 0, info, 1, 1, tasks));
    }

    ClusterState state() {
        return state;
    }

    static TaskKey task(String id) {
        return new TaskKey(FRAMEWORK, new TaskId(id));
    }
}
