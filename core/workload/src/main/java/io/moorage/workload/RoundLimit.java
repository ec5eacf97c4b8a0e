package io.moorage.workload;

import io.moorage.api.StatusReason;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.util.Optional;

/**
 * The number of tasks that one offer round may launch. The master takes back the offers of a callback that lasts a
 * second, so on a busy machine a round of fixed size could be dropped and repeated without end.
 */
final class RoundLimit {
    static final int NONE = Integer.MAX_VALUE;
    private static final int AFTER_DROP = 100;

    private int limit = NONE;

    int launchesMax() {
        return limit;
    }

    /** Shrinks the limit after a dropped launch, and lets it grow by half after each round that reaches it. */
    void observe(SchedulerEvent event, Batch response) {
        if (event instanceof SchedulerEvent.Offers && limit != NONE && launches(response) >= limit) {
            limit += limit / 2;
        } else if (event instanceof SchedulerEvent.Update update
                && update.status().reason().equals(Optional.of(StatusReason.INVALID_OFFERS))) {
            limit = AFTER_DROP;
        }
    }

    private static int launches(Batch batch) {
        int count = 0;
        for (var call : batch.calls()) {
            if (call instanceof SchedulerCall.Accept accept) {
                for (var operation : accept.operations()) {
                    count += switch (operation) {
                        case SchedulerCall.Launch launch -> launch.tasks().size();
                        case SchedulerCall.LaunchGroup group -> group.tasks().size();
                        case SchedulerCall.Convert convert -> 0;
                    };
                }
            }
        }
        return count;
    }
}
