package io.moorage.master.lists;

import io.moorage.api.AgentId;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.engine.state.VisibleStateApplier;
import io.moorage.master.agents.AgentRoutes;
import io.moorage.master.agents.DrainJson;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.state.StateJson;
import io.moorage.protocol.api.AgentApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Describes one agent, with its row of the list of agents. */
public final class AgentDetailsRoute implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(AgentApi.GET_AGENT, AgentDetailsRoute::describe);
    }

    private static void describe(Call<?, ?> call) {
        var state = call.published().state();
        var id = new AgentId(call.parameter("agentId"));
        var agent = state.decided()
                .agent(id)
                .orElseThrow(() -> new HttpException(
                        404, "Agent '%s' not found. Run 'moor agents' to list agents.".formatted(id.value())));
        Answers.json(call.context(), 200, details(state, agent, call.sight()));
    }

    /** Filters only this agent, because filtering the whole state for a tenant visits every task. */
    private static JsonObject details(ClusterState state, AdmittedAgent agent, Sight sight) {
        var live = state.live().agent(agent).map(known -> VisibleStateApplier.apply(state, known, sight));
        var row = new AgentRow(new Viewer(state, sight), agent);
        return AgentRoutes.json(state, agent, live, sight.maintenance())
                .mergeIn(new JsonObject(row.toJson().toString()))
                .put("executors", live.map(StateJson::executors).orElseGet(JsonArray::new))
                .put("tasksWithVolumes", live.map(DrainJson::tasksWithVolumes).orElseGet(JsonArray::new));
    }
}
