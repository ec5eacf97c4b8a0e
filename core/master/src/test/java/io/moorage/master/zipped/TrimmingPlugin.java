package io.moorage.master.zipped;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.scheduler.StateLimitListener;
import io.moorage.workload.TurnScheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.pf4j.Extension;

/** Stores each request's body under its path. It trims the note 'history', and accepts PATCH at the limit. */
@Extension
public final class TrimmingPlugin implements SchedulerFactory, StateLimitListener {
    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe("notes", List.of("/notes"));
    }

    @Override
    public Scheduler create(Start start) {
        return this;
    }

    @Override
    public Batch on(Delivery delivery) {
        return delivery.event() instanceof SchedulerEvent.Requested(var id, var request)
                ? Batch.of(
                        new SchedulerCall.Put(request.path(), request.body()),
                        new SchedulerCall.Respond(id, new Response(200, Map.of(), Blob.EMPTY)))
                : Batch.NOTHING;
    }

    @Override
    public Batch trimHistory(Instant now, long entropy, boolean urgent) {
        return Batch.of(new SchedulerCall.Delete("/notes/history"));
    }

    @Override
    public boolean acceptsWhenFull(Request request, Instant now) {
        return request.method().equals("PATCH");
    }
}
