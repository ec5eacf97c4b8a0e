package io.moorage.master.grid;

import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.PeerApi;
import io.moorage.protocol.api.StatusApi;
import io.vertx.core.Future;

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

    private static StatusApi.Grid json(GridStatus status) {
        var written = status.writer()
                .map(writer -> new StatusApi.GridWriter(
                        writer.term(),
                        writer.entries(),
                        writer.bytes(),
                        writer.appended(),
                        writer.pages(),
                        writer.manifestSequence(),
                        writer.gaps()));
        return new StatusApi.Grid(
                status.phase().name(),
                status.reason(),
                status.port(),
                status.members(),
                status.lagTurns(),
                status.lagMillis(),
                status.failures(),
                written);
    }
}
