package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.VisibleStateApplier;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AgentApi;
import io.moorage.protocol.api.AgentApi.DrainPlan;
import io.moorage.protocol.api.AgentApi.DrainedTask;
import io.moorage.protocol.api.AgentApi.DrainedVolume;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows what a drain does with an agent's tasks and volumes. */
public record DrainPlanRoute(VolumeViews views) implements Feature {
    private static final int NAMES_MAX = 10;

    @Override
    public void mount(Routes routes) {
        routes.read(AgentApi.GET_DRAIN_PLAN, this::plan);
    }

    private DrainPlan plan(Call<?, ?> call) {
        var state = call.published().state();
        var id = new AgentId(call.parameter("agentId"));
        if (state.decided().agent(id).isEmpty()) {
            throw new HttpException(
                    404, "Agent '%s' not found. Run 'moor agents' to list agents.".formatted(id.value()));
        }
        var view = views.of(call);
        var volumes = view.drainPlan(id).stream()
                .flatMap(step -> step.volumes().stream()
                        .filter(volume -> call.sight().role(volume.role()))
                        .map(volume -> new DrainedVolume(
                                view.row(volume),
                                step.target().map(AgentId::value),
                                step.target().map(view::hostname),
                                view.drainObstacle(volume))))
                .sorted(Comparator.comparing(planned -> planned.volume().name()))
                .toList();
        var tasks = state.agent(id)
                .map(agent -> tasks(state, VisibleStateApplier.apply(state, agent, call.sight())))
                .orElse(List.of());
        var warnings = Stream.of(
                warning(
                        tasks,
                        "stranded",
                        "No other agent has room for %s. The drain kills such tasks at the deadline, and they stay down until an agent has room."),
                warning(
                        tasks,
                        "stopped",
                        "A persistent volume keeps %s on this agent. Such tasks stay stopped until you reactivate it."),
                volumes.stream()
                        .flatMap(planned -> planned.obstacle().stream()
                                .map(cause -> "Volume '%s' is blocked: %s"
                                        .formatted(planned.volume().name(), cause)))
                        .limit(NAMES_MAX));
        return new DrainPlan(
                state.agent(id).filter(LiveAgent::connected).isPresent(),
                tasks,
                volumes,
                warnings.flatMap(sentences -> sentences).toList());
    }

    private static List<DrainedTask> tasks(ClusterState state, LiveAgent agent) {
        var live = agent.tasks().values().stream()
                .filter(task -> !task.latest().terminal())
                .sorted(Comparator.comparing(task -> task.key().taskId().value()))
                .toList();
        // During a drain, the room may already be taken by the replacements themselves.
        boolean draining = state.decided()
                .agent(agent.id())
                .filter(AdmittedAgent::draining)
                .isPresent();
        var leaving = live.stream()
                .filter(task -> !draining && outcome(state, agent, task).equals("replaced"))
                .toList();
        var stranded = StrandedTasks.among(leaving, agent, state).stream()
                .map(LiveTask::key)
                .collect(Collectors.toSet());
        return live.stream()
                .map(task -> new DrainedTask(
                        task.key().taskId().value(),
                        task.key().frameworkId().value(),
                        task.role().value(),
                        stranded.contains(task.key()) ? "stranded" : outcome(state, agent, task)))
                .toList();
    }

    private static Stream<String> warning(List<DrainedTask> tasks, String outcome, String template) {
        var ids = tasks.stream()
                .filter(task -> task.outcome().equals(outcome))
                .map(task -> "'" + task.id() + "'")
                .toList();
        var names = ids.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (ids.size() > NAMES_MAX ? " and %d more".formatted(ids.size() - NAMES_MAX) : "");
        return ids.isEmpty() ? Stream.empty() : Stream.of(template.replace("%s", names));
    }

    private static String outcome(ClusterState state, LiveAgent agent, LiveTask task) {
        if (agent.usesVolume(task)) {
            return "stopped";
        }
        if (!task.info().volumes().isEmpty()) {
            return "follows-volume";
        }
        return state.decided()
                .framework(task.key().frameworkId())
                .filter(framework -> framework.plugin().isPresent())
                .map(framework -> framework.traits().alwaysOn() ? "replaced" : "asked")
                .orElse("killed");
    }
}
