package io.moorage.master.grid;

import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.PeerApi;
import io.moorage.protocol.api.StatusApi;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Serves the status of the grid, and its tunnels between masters. */
public record GridRoutes(MasterGrid grid, GridTunnels tunnels) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.add(PeerApi.CONNECT_GRID, tunnels::handle);
        routes.add(
                StatusApi.GET_GRID,
                context -> Future.fromCompletionStage(
                                grid.status(), context.vertx().getOrCreateContext())
                        .onSuccess(status -> Answers.json(context, 200, json(status)))
                        .onFailure(error -> Answers.later(context, "The grid is not responding.")));
    }

    private static JsonObject json(GridStatus status) {
        var json = new JsonObject()
                .put("phase", status.phase().name())
                .put("reason", status.reason())
                .put("port", status.port())
                .put("members", status.members())
                .put("lagTurns", status.lagTurns())
                .put("lagMillis", status.lagMillis())
                .put("failures", status.failures());
        status.writer()
                .ifPresent(writer -> json.put("term", writer.term())
                        .put("entries", writer.entries())
                        .put("bytes", writer.bytes())
                        .put("appended", writer.appended())
                        .put("pages", writer.pages())
                        .put("pagesSequence", writer.manifestSequence())
                        .put("gaps", writer.gaps()));
        return json;
    }
}
