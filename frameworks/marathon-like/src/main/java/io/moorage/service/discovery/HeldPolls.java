package io.moorage.service.discovery;

import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The proxies that wait for the catalog to change, because they hold requests. */
final class HeldPolls {
    static final String TIMER = "held-polls";

    /** A proxy sends no other poll meanwhile, so this is no longer than its usual pause. */
    private static final Duration HOLD = Duration.ofMillis(200);

    private final List<Held> held = new ArrayList<>();
    private boolean timerSet;

    private record Held(RequestId request, long revision, Instant since) {}

    void add(RequestId request, long revision, Instant now) {
        held.add(new Held(request, revision, now));
    }

    void timerFired() {
        timerSet = false;
    }

    void flush(Turn turn, long latest) {
        var now = turn.now();
        held.removeIf(poll -> {
            boolean due =
                    poll.revision() != latest || !now.isBefore(poll.since().plus(HOLD)) || now.isBefore(poll.since());
            if (due) {
                turn.call(new SchedulerCall.Respond(poll.request(), Answer.json(200, JsonText.object())));
            }
            return due;
        });
        if (!held.isEmpty() && !timerSet) {
            timerSet = true;
            turn.call(new SchedulerCall.SetTimer(TIMER, held.getFirst().since().plus(HOLD)));
        }
    }
}
