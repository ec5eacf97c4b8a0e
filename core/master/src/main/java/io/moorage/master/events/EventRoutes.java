package io.moorage.master.events;

import io.moorage.master.grid.MasterGrid;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.protocol.api.StateApi;

/** Streams the changes that a caller may see. */
public record EventRoutes(MasterContext master, EventRing events, MasterGrid grid) implements Feature {
    @Override
    public void mount(Routes routes) {
        var archive = new EventArchive(grid);
        routes.add(StateApi.STREAM_EVENTS, context -> {
            var resume = Sequence.parse(context.request().getHeader("last-event-id"));
            var seen = new SeenChanges(
                    () -> master.loop().readable().state(), master.visible().sight(context));
            EventStream.open(master.vertx(), events, archive, context.request(), seen, resume);
        });
    }
}
