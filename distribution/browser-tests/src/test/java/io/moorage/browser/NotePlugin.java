package io.moorage.browser;

import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.TurnScheduler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.pf4j.Extension;

/** A plugin whose page saves a note, reads a stream and shows what it cannot access. */
@Extension
public final class NotePlugin implements SchedulerFactory, Scheduler {
    private static final String PAGE = """
            <!doctype html><p id="storage"></p><p id="foreign"></p><p id="stream"></p>
            <button onclick="moorage.fetch('/note/text', {method: 'PUT', body: '[7]'})">Save</button>
            <script>
              const show = (id) => (text) => document.getElementById(id).textContent = text;
              try { show('storage')(parent.sessionStorage.length); } catch (e) { show('storage')(e.name); }
              window.moorage?.fetch('/note/../moorage/v1/state').catch(show('foreign'));
              window.moorage?.fetch('/note/stream').then((response) => response.body.getReader().read())
                .then(({value}) => new TextDecoder().decode(value)).then(show('stream'));
            </script>""";

    private Blob note = Blob.utf8("[]");

    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe("note", List.of("/note")).withPage("Notes", "/note");
    }

    @Override
    public Scheduler create(Start start) {
        return new NotePlugin();
    }

    @Override
    public Batch on(Delivery delivery) {
        if (!(delivery.event() instanceof SchedulerEvent.Requested(var id, var request))) {
            return delivery.event() instanceof SchedulerEvent.Offers offers
                    ? Batch.of(
                            new SchedulerCall.Suppress(Set.of()),
                            new SchedulerCall.Decline(
                                    offers.offers().stream().map(Offer::id).toList(), Filters.DEFAULT))
                    : Batch.NOTHING;
        }
        if (request.path().equals("/note/stream")) {
            return Batch.of(
                    new SchedulerCall.Io(new IoCall.OpenStream(id, Map.of("Content-Type", "text/event-stream"))),
                    new SchedulerCall.Io(new IoCall.WriteStream(List.of(id), Blob.utf8("data: hello\n\n"))));
        }
        if (request.method().equals("PUT")) {
            note = request.body();
        }
        var body = request.path().equals("/note") ? Blob.utf8(PAGE) : note;
        return Batch.of(new SchedulerCall.Respond(id, new Response(200, Map.of("Content-Type", "text/html"), body)));
    }
}
