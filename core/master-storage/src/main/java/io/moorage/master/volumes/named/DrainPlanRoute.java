package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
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

/** Shows what a drain does with an agent's tasks and volumes. */
public record DrainPlanRoute(VolumeViews views) implements Feature {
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
        var tasks = state.agent(id).stream()
                .map(agent -> VisibleStateApplier.apply(state, agent, call.sight()))
                .flatMap(agent -> agent.tasks().values().stream()
                        .filter(task -> !task.latest().terminal())
                        .map(task -> new DrainedTask(
                                task.key().taskId().value(),
                                task.key().frameworkId().value(),
                                task.role().value(),
                                outcome(state, agent, task))))
                .sorted(Comparator.comparing(DrainedTask::id))
                .toList();
        return new DrainPlan(state.agent(id).filter(LiveAgent::connected).isPresent(), tasks, volumes);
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
