package io.moorage.master.events;

import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.notice.ChangeText;
import io.moorage.master.grid.MasterGrid;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.protocol.api.StateApi;
import java.util.Optional;
import java.util.function.Supplier;

/** Streams the changes that a caller may see. */
public record EventRoutes(MasterContext master, EventRing events, MasterGrid grid) implements Feature {
    @Override
    public void mount(Routes routes) {
        var archive = new EventArchive(grid);
        routes.add(StateApi.STREAM_EVENTS, context -> {
            var resume = Sequence.parse(context.request().getHeader("last-event-id"));
            var seen = new SeenChanges(
                    () -> master.loop().readable().state(), master.visible().sight(context));
            boolean readOnly = Caller.of(context).readOnly();
            var shown = seen.and(change -> !(readOnly && holdsDefinitions(change)));
            Supplier<ChangeText> wording =
                    () -> ChangeText.of(master.loop().readable().state().decided());
            var notices = Optional.of(
                            new TurnNotices(wording, context.queryParam("all").contains("true")))
                    .filter(any -> context.queryParam("describe").contains("true"));
            var text = new EventText(readOnly, events, notices);
            EventStream.open(master.vertx(), events, archive, context.request(), shown, text, resume);
        });
    }

    /** A plugin's state is opaque, so the values of variables in it cannot be hidden. Its settings may hold passwords. */
    private static boolean holdsDefinitions(Change change) {
        return change instanceof DurableChange.PluginEntriesChanged
                || change instanceof DurableChange.PluginEntryPut
                || change instanceof DurableChange.PluginConfigured;
    }
}
