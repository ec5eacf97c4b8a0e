package io.moorage.master.zipped;

import io.moorage.api.Blob;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Responds with its settings, as received by the factory and by the scheduler. */
public final class GreetingPlugin implements SchedulerFactory, Configurable {
    private static final Setting<String> WORD =
            Setting.text("word", "the greeting").withDefault("hello");
    private static final Setting<Long> TIMES =
            Setting.integer("times", "repetitions", 1, 3).withDefault("1");

    private String greeting = "";

    @Override
    public List<Setting<?>> settings() {
        return List.of(WORD, TIMES);
    }

    @Override
    public void configure(Settings settings) {
        greeting = settings.get(WORD).repeat(settings.get(TIMES).intValue());
    }

    @Override
    public SchedulerDescription describe() {
        return new SchedulerDescription(
                new FrameworkInfo("greeting", "", List.of(Role.DEFAULT), Duration.ofHours(1), Set.of(), "", ""),
                List.of("/greeting"));
    }

    @Override
    public Scheduler create(Start start) {
        var response = new Response(
                200, Map.of(), Blob.utf8(greeting + " " + start.config().get("times")));
        return delivery -> delivery.event() instanceof SchedulerEvent.Requested requested
                ? Batch.of(new SchedulerCall.Respond(requested.requestId(), response))
                : Batch.NOTHING;
    }
}
